# The standby lacks the first writes, but its search finds a later one whose name begins like theirs.
# Right: inconclusive.
name: writes-that-a-loose-search-finds-under-longer-numbers
warmup: 0s
duration: 4s
x-search: &search |
  if r.path.startswith("/search/"):
      found = sorted(key for key in list(memory) if key.startswith(r.path[8:]))
      r.status, r.out = (200, memory[found[0]]) if found else (404, "{}")
nodes:
  - {name: a, command: &store [../scripted, $(address), $(port), *search]}
  - {name: b, command: *store}
client: {health_check: {path: /health}}
traffic:
  rate: 30/s
  requests: [{method: POST, path: /orders, idempotent: true, body: {id: "order$(request)"}}]
verify: {get: /search/order$(request), field: id}
faults: [{at: 310ms, kill: a}]
expect: {failed_requests: 0, lost: at most 3}
