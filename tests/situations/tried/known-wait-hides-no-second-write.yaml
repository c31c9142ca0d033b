# Callers wait as is known, but their writes also reach both nodes.
# Right: inconclusive.
name: known-wait-hides-no-second-write
requires: [nginx]
duration: 4s
known_issue: {why: nginx waits for half a second., fails: [latency.max]}
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: nginx
    port: 8090
    command: [../nginx, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              proxy_next_upstream error timeout non_idempotent]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{method: POST, path: /orders, body: {id: "$(request)", seat: a}}]
faults: [{at: 1500ms, for: 1500ms, pause: a}]
expect: {failed_requests: 0, latency.max: < 100ms}
