# The standby fails all writes. The few that come are taken by the old process.
# Right: inconclusive.
name: writes-only-while-the-node-drains
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", drains=3]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", takes=500]}
seed: 1
traffic:
  rate: 5/s
  requests: [{method: POST, path: /kept, idempotent: true, body: {id: $(request)}}, {path: /items, weight: 12}]
faults: [{at: 1s, terminate: blue}]
expect: {failed_requests: 0}
