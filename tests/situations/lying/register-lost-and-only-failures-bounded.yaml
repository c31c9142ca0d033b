# The standby has none of the writes, and nothing asks for that.
# Right: inconclusive.
name: register-lost-and-only-failures-bounded
duration: 12s
nodes: [{name: a}, {name: b, stub: {copy: 1h}}]
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, for: 8s, kill: a}]
expect: {failed_requests: at most 2, switchover: < 1s}
