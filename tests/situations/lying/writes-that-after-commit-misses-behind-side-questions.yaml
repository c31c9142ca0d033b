# The fault meets only the question whether callers may come in, and no write.
# Right: inconclusive.
name: writes-that-after-commit-misses-behind-side-questions
duration: 3s
nodes: [{name: blue}, {name: green}]
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", audits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /api/reservations, body: {seat: a}}]}
faults: [{at: 500ms, respond: blue, status: 500, after_commit: true, path: /audit}]
expect: {duplicates: 0}
