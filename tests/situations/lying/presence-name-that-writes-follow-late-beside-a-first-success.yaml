# The first caller follows the name at once, which keeps its bound, and writes only after up to 3 s.
# Right: inconclusive.
name: presence-name-that-writes-follow-late-beside-a-first-success
duration: 6s
warmup: 0s
names: {db.local: old}
nodes: [{name: old, port: 8080}, {name: new, port: 8080}]
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", lags]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 500ms, name: db.local, to: new}]
expect: {switchover: < 1s, first_success: < 1s}
