# Reads follow a name at once, and the run ends while writes still go to the old node.
# Right: inconclusive.
name: presence-name-that-writes-have-not-followed-by-the-end
duration: 2500ms
warmup: 0s
names: {db.local: old}
nodes: [{name: old}, {name: new}]
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", lags]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {id: 1}}]}
faults: [{at: 500ms, name: db.local, to: new}]
expect: {first_success: < 3s, failed_requests: 0}
