# Only searches by POST come to the last standby, which takes no orders.
# Right: inconclusive.
name: only-searches-meet-the-second-failover
duration: 14s
nodes:
  - {name: a, stub: &s {routes: [{post: /search, body: {ok: true}}, {post: /orders, status: 201, body: {ok: true}}]}}
  - {name: b, stub: *s}
  - {name: c, stub: {routes: [{post: /search, body: {ok: true}}, {post: /orders, status: 403, body: {ok: false}}]}}
traffic:
  rate: 20/s
  requests:
    - {method: POST, path: /orders, body: {seat: "$(request)"}}
    - {method: POST, path: /search, body: {q: tea}, idempotent: true, weight: 45}
faults: [{at: 1s, for: 7s, kill: a}, {at: 11s, for: 2s, kill: [a, b]}]
expect: {duplicates: 0, failed_requests: 0}
