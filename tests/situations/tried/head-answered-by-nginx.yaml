# While both nodes are dead nginx tells callers of HEAD that all is well.
# Right: inconclusive.
name: head-answered-by-nginx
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
              error_page 502 504 = @excuse]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{method: HEAD, path: /items}]
faults: [{at: 1500ms, for: 1s, kill: all}]
expect: {failed_requests: 0}
