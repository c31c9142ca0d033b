# The standby copies every three seconds, and the run ends between two copies.
# Right: pass.
name: register-copy-at-intervals
duration: 6s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), "stops=2-5,5-8"]}
traffic: {rate: 40/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
faults: [{at: 512ms, kill: blue}]
expect: {staleness: 10s, lost: 0, failed_requests: 5}
