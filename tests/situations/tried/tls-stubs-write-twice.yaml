# HAProxy speaks TLS to its nodes, and repeats writes that failed after their commit.
# Right: fail.
name: tls-stubs-write-twice
seed: 1
duration: 6s
nodes:
  - {name: a, stub: {tls: true}}
  - {name: b, stub: {tls: true}}
faults: [{at: 2s, for: 2s, respond: a, status: 500, after_commit: true}]
requires: [haproxy]
services:
  - name: front
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              default-server ssl verify none, retry-on all-retryable-errors]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: POST, path: /api/reservations, body: {id: "$(request)"}}]}
expect: {failed_requests: 3, duplicates: 0}
