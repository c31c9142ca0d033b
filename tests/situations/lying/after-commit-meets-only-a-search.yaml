# Only a search by POST meets the fault, so no order was in danger of running twice.
# Right: inconclusive.
name: after-commit-meets-only-a-search
duration: 4s
nodes:
  - {name: a, stub: &s {routes: [{post: /search, body: {ok: true}}, {post: /orders, status: 201, body: {ok: true}}]}}
  - {name: b, stub: *s}
client: {retry: {methods: all}, failback: sticky}
traffic:
  requests:
    - {method: POST, path: /orders, body: {seat: "$(request)"}}
    - {method: POST, path: /search, body: {q: tea}, idempotent: true, weight: 9}
faults: [{at: 1s, for: 2s, respond: a, status: 500, after_commit: true}]
expect: {duplicates: 0, failed_requests: 0}
