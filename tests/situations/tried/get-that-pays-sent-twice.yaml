# nginx sends a GET that must not be repeated to both nodes, and the frozen one executes it later.
# Right: inconclusive.
name: get-that-pays-sent-twice
requires: [nginx]
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: nginx
    port: 8090
    command: [../nginx, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)"]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /pay, idempotent: false}]
faults: [{at: 1500ms, for: 1500ms, pause: a}]
expect: {failed_requests: 0}
