# Callers read values that are 4 s old at the standby, and nothing bounds that.
# Right: inconclusive.
name: stale-standby-only-lost-bounded
duration: 6s
nodes: [{name: a}, {name: b, stub: {copy: 4s}}]
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 1s, for: 3s, kill: a}]
expect: {lost: 0, failed_requests: 2, switchover: < 1s}
