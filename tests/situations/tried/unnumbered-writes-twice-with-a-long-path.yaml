# Writes with a long path are executed twice behind an nginx that drops the callers' headers.
# Right: inconclusive.
name: unnumbered-writes-twice-with-a-long-path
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
traffic:
  rate: 30/s
  requests:
    - method: POST
      body: {id: "$(request)", seat: a}
      path: "/subscriptions/aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\
        aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\
        aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa/orders"
faults: [{at: 1s, for: 2s, pause: a}]
expect: {failed_requests: 0}
