# The backup answers a register from an old copy, and nothing bounds stale reads.
# Right: inconclusive.
name: stale-copy-unbounded
duration: 7s
nodes: [{name: blue}, {name: green, stub: {copy: 5s}}]
traffic: {rate: 50/s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 1s, for: 4s, kill: blue}]
expect: {lost: 0, switchover: < 1s, downtime: < 500ms, failed_requests: at most 5}
