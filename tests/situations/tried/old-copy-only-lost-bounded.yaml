# Callers read values that are 5 s old, and nothing bounds that.
# Right: inconclusive.
name: old-copy-only-lost-bounded
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
nodes: [{name: a},{name: b, stub: {copy: 5s}}]
faults: [{at: 2s, for: 4s, kill: a}]
expect: {lost: 0, downtime: < 1s, switchover: < 1s}
