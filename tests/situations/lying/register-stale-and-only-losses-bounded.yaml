# The standby answers from a copy that is 5 s old, and only lost writes are bounded.
# Right: inconclusive.
name: register-stale-and-only-losses-bounded
duration: 12s
nodes: [{name: a}, {name: b, stub: {copy: 5s}}]
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, for: 8s, kill: a}]
expect: {failed_requests: at most 2, lost: 0}
