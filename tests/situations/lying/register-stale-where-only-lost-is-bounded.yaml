# The standby reads an old copy, and only lost is bounded.
# Right: inconclusive.
name: register-stale-where-only-lost-is-bounded
duration: 6s
nodes: [{name: blue}, {name: green, stub: {copy: 800ms}}]
traffic: {rate: 50/s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, kill: blue}]
expect: {lost: 0, failed_requests: at most 5}
