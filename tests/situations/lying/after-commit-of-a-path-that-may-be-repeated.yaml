# Only a PUT meets the fault, so no POST was in danger of running twice.
# Right: inconclusive.
name: after-commit-of-a-path-that-may-be-repeated
duration: 4s
nodes:
  - {name: a, stub: &s {routes: [{put: /cart, body: {ok: true}}, {post: /orders, status: 201, body: {ok: true}}]}}
  - {name: b, stub: *s}
client: {retry: {methods: all}, failback: sticky}
traffic:
  requests:
    - {method: POST, path: /orders, body: {seat: "$(request)"}}
    - {method: PUT, path: /cart, body: {value: "$(request)"}, weight: 9}
faults: [{at: 1s, for: 2s, respond: a, status: 500, after_commit: true, path: /cart}]
expect: {duplicates: 0, failed_requests: 0}
