# The standby keeps each value for 0.8 s.
# Right: pass.
name: register-cache-that-expires-within-its-bound
duration: 4s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), caches=0.8]}
traffic: {rate: 40/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
faults: [{at: 512ms, kill: blue}]
expect: {staleness: 10s, lost: 0, failed_requests: 5}
