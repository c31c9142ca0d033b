# The backup reads a copy that is 2 s old, and the scenario bounds only time and failures.
# Right: inconclusive.
name: register-with-stale-reads-left-unbounded
duration: 5s
nodes: [{name: blue}, {name: green, stub: {copy: 2s}}]
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: at most 5}
