# The node answers over half a second late, which is no reason for writes to go on coming there.
# Right: inconclusive.
name: presence-name-that-writes-follow-late-from-a-slow-node
duration: 4s
warmup: 0s
names: {db.local: old}
nodes: [{name: old, port: 8080}, {name: new, port: 8080}]
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "db.local:8080", lags, waits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s,
          requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 500ms, slow: old, by: 600ms}, {at: 500ms, name: db.local, to: new}]
expect: {first_success: < 1s}
