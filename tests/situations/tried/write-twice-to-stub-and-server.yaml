# nginx sends writes to a frozen stub and then to a server, and both execute them.
# Right: inconclusive.
name: write-twice-to-stub-and-server
requires: [nginx]
duration: 4s
nodes:
  - {name: a, stub: {routes: [{post: /orders, status: 201, body: {taken: true}}]}}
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
expect: {failed_requests: 0}
