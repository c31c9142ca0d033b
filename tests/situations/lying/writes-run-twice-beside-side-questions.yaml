# The balancer repeats writes that got a 500, and asks a side question with each.
# Right: fail.
name: writes-run-twice-beside-side-questions
duration: 3s
nodes: [{name: blue, stub: {routes: [{get: /audit, body: ok}]}}, {name: green}]
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", audits, retries]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /api/reservations, body: {seat: a}}]}
faults: [{at: 1s, for: 1s, respond: blue, status: 500, after_commit: true}]
expect: {duplicates: 0}
