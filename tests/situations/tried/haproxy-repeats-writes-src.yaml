# HAProxy sends writes again after a freeze, from another source address.
# Right: inconclusive.
name: haproxy-repeats-writes-src
duration: 7s
nodes:
  - {name: a, port: 8081, command: [../server, $(address), $(port)]}
  - {name: b, port: 8082, command: [../server, $(address), $(port)]}
services:
  - name: lb
    port: 8080
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
      retry-on all-retryable-errors, option httpchk GET /health,
      "default-server check inter 250ms fall 2 source 127.0.0.9"]
client: {direct: "http://127.0.0.1:8080", order: round-robin}
traffic:
  rate: 40/s
  requests: [{method: POST, path: /orders, body: {seat: a, id: $(request)}}]
faults: [{at: 2s, for: 4s, pause: a}]
expect: {switchover: < 2s, failed_requests: 0}
