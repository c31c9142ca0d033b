# The question for the leader is one that every server answers alike, so any of them may be hit.
# Right: inconclusive.
name: presence-of-two-who-say-that-they-lead
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, requests: [{path: /items}]}
leader: {get: /items, field: from, is: here}
faults: [{at: 1s, kill: leader}]
expect: {failed_requests: 0}
