# The standby gives values that are 3 s old, and only lost writes are bounded.
# Right: inconclusive.
name: stale-standby-unbounded
duration: 6s
nodes: [{name: blue}, {name: green, stub: {copy: 3s}}]
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, for: 2s, kill: blue}]
expect: {lost: 0, failed_requests: 5}
