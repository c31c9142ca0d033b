# Eight callers fail when the follower dies, where that fault allows no failure.
# Right: inconclusive.
name: budget-at-the-follower
duration: 8s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", "follows=$(address.b):$(port.b)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 4/s, requests: [{path: /x}]}
faults: [{at: 1s, kill: b, expect: {failed_requests: 0}}]
expect: {failed_requests: at most 20}
