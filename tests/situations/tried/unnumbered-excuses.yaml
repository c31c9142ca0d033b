# nginx drops the callers' headers and gives them an excuse with status 200.
# Right: inconclusive.
name: unnumbered-excuses
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes, status=502]}
services:
  - name: lb
    port: 8090
    command: [../nginx, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              proxy_pass_request_headers off, proxy_next_upstream off, error_page 502 504 = @excuse]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /v1/items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
