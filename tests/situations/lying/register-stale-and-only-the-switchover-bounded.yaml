# The standby is 20 s behind, and nothing asks for the values.
# Right: inconclusive.
name: register-stale-and-only-the-switchover-bounded
duration: 8s
nodes: [{name: blue}, {name: green, stub: {copy: 20s}}]
traffic: {rate: 50/s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, for: 4s, kill: blue}]
expect: {switchover: < 1s, failed_requests: at most 5}
