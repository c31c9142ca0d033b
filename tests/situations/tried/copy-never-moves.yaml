# The copy of the standby never moves, and the bound is longer than the run.
# Right: inconclusive.
name: copy-never-moves
duration: 6s
nodes: [{name: blue}, {name: green, stub: {copy: 1h}}]
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, kill: blue}]
expect: {staleness: 10s, failed_requests: 5}
