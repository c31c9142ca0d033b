# The leader is cut off from its callers, and has none. The others do not miss it.
# Right: inconclusive.
name: presence-of-a-leader-that-no-caller-asks
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", leads=99]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {health_check: {interval: 200ms}}
traffic: {rate: 20/s, requests: [{path: /items}]}
leader: {get: /role, field: leads, is: "1"}
faults: [{at: 1s, cut_off: leader}]
expect: {switchover: < 1s, failed_requests: 0}
