# The standby reads a copy that is 3 s old; only lost is bounded.
# Right: inconclusive.
name: register-old-copy-unbounded
duration: 5s
nodes: [{name: blue}, {name: green, stub: {copy: 3s}}]
traffic: {rate: 50/s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, kill: blue}]
expect: {lost: 0, failed_requests: at most 5}
