# No write reaches the cache of the standby, and callers are back at the primary before that shows.
# Right: inconclusive.
name: register-cache-that-callers-leave-in-time
duration: 7s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), caches=60]}
traffic: {rate: 40/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
faults: [{at: 512ms, for: 3s, kill: blue}]
expect: {staleness: 10s, lost: 0, failed_requests: 5}
