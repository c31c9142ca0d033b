# Both say that they lead, which does not excuse the old values of one.
# Right: fail.
name: register-stale-under-two-leaders
duration: 3s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), lags]}
client: {health_check: none}
traffic: {rate: 20/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
leader: {get: /role, field: role, is: leader}
faults: [{at: 525ms, for: 1s, kill: blue}]
expect: {lost: 0, stale_reads: 0, failed_requests: at most 2}
