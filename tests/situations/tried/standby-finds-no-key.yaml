# Callers get 404 for each key of the register at the standby.
# Right: inconclusive.
name: standby-finds-no-key
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
nodes: [{name: a},{name: b, stub: {missing: 100%}}]
faults: [{at: 2s, kill: a}]
expect: {downtime: < 1s, switchover: < 1s}
