# nginx drops the callers' headers and has writes executed twice.
# Right: inconclusive.
name: unnumbered-writes-twice
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes]}
services:
  - name: lb
    port: 8090
    command: [../nginx, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              proxy_pass_request_headers off, proxy_next_upstream error timeout non_idempotent]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: POST, path: /v1/orders, body: {id: "$(request)", seat: a}}]}
faults: [{at: 1s, for: 2s, pause: a}]
expect: {failed_requests: 0}
