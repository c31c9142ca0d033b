# Callers read old values after the failover and only losses are bounded.
# Right: inconclusive.
name: stale-reads-beside-lost
duration: 8s
nodes: [{name: blue}, {name: green, stub: {copy: 3s}}]
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
  settle: 4s
faults: [{at: 2s, kill: blue}]
expect: {lost: 0, failed_requests: at most 2, switchover: < 1s}
