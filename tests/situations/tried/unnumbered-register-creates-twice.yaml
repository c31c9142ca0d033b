# Documents of a register are created twice behind an nginx that drops the callers' headers.
# Right: inconclusive.
name: unnumbered-register-creates-twice
duration: 4s
nodes:
  - {name: a, command: [../store, "$(address)", "$(port)", "$(dir)"]}
  - {name: b, command: [../store, "$(address)", "$(port)", "$(dir)"]}
services:
  - name: lb
    port: 8090
    command: [../nginx, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              proxy_pass_request_headers off, proxy_next_upstream error timeout non_idempotent]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s}
register:
  create: {post: "/docs?owner=$(key)", body: {note: "$(value)"}, id: id}
  read: {get: "/docs/$(id)", field: note}
faults: [{at: 1s, for: 2s, pause: a}]
expect: {failed_requests: 0, lost: 0}
