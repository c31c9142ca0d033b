# nginx sends writes that timed out once more to the backup, under an older path, and both nodes keep them.
# Right: inconclusive.
name: write-twice-under-another-path
requires: [nginx]
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: nginx
    port: 8090
    command: [../nginx, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              proxy_next_upstream off,
              error_page 502 504 = @older]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{method: POST, path: /orders, body: {id: "$(request)", seat: a}}]
faults: [{at: 1500ms, for: 1500ms, pause: a}]
expect: {failed_requests: 0}
