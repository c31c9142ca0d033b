# The old leader comes back as the traffic ends, and both go on saying that they lead.
# Right: inconclusive.
name: register-under-two-leaders-for-good
duration: 3s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), none]}
client: {health_check: none}
traffic: {rate: 20/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
leader: {get: /role, field: role, is: leader}
faults: [{at: 525ms, for: 2470ms, kill: blue}]
expect: {lost: 0, stale_reads: 0, failed_requests: at most 2}
