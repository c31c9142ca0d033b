# While its database is dead the server breaks each report off, and Caddy gives the half a proper end.
# Right: inconclusive.
name: caddy-ends-chunks-that-break-off-while-the-database-is-dead
requires: [caddy]
duration: 5s
x-app: &app [../streamer, $(address), $(port), "reads=$(address.db):$(port.db)"]
nodes: [{name: a, command: *app}, {name: b, command: *app}]
services:
  - name: caddy
    port: 8090
    command: [../caddy, $(dir), $(port), "reverse_proxy $(address.a):$(port.a) $(address.b):$(port.b) {",
              lb_policy first, lb_try_duration 1s, lb_try_interval 20ms, fail_duration 1s, "}"]
  - {name: db, port: 8091, command: [../database, $(address), $(port)]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /report}]}
faults: [{at: 1s, for: 2500ms, kill: db}]
expect: {failed_requests: 0, switchover: < 1s}
