# The standby reads a copy that is a second old, and the register is a thin part of the mix.
# Right: inconclusive.
name: register-thin
duration: 8s
nodes: [{name: blue}, {name: green, stub: {copy: 1s}}]
traffic: {rate: 50/s, requests: [{path: /api/raft/status, weight: 100}]}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, for: 4s, kill: blue}]
expect: {lost: 0, stale_reads: 0, failed_requests: at most 5}
