# HAProxy sends writes again over TLS that a stub had executed.
# Right: inconclusive.
name: tls-stubs-haproxy-repeats-writes
duration: 4s
nodes:
  - {name: a, stub: {tls: true}}
  - {name: b, stub: {tls: true}}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "default-server ssl verify none",
              "retries 2",
              "retry-on all-retryable-errors"]
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: {a: 1}}]}
faults: [{at: 1s, for: 2s, respond: a, status: 500, after_commit: true}]
expect: {failed_requests: 0}
