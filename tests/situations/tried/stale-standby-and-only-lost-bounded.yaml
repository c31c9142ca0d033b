# The standby reads an old copy, and no bound speaks of stale reads.
# Right: inconclusive.
name: stale-standby-and-only-lost-bounded
duration: 5s
nodes: [{name: a, port: 8080}, {name: b, port: 8081, stub: {copy: 500ms}}]
traffic: {rate: 50/s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 1s, for: 2s, kill: a}]
expect: {lost: 0, failed_requests: 5}
