# The standby finds nothing at first, and no write is as old as the bound yet.
# Right: inconclusive.
name: register-standby-that-is-empty-at-first
duration: 4s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), loads]}
traffic: {rate: 40/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
faults: [{at: 1012ms, kill: blue}]
expect: {staleness: 10s, lost: 0, failed_requests: 5}
