# The standby answers each read with an apology, and status 200.
# Right: inconclusive.
name: register-read-as-a-page-for-people
duration: 3s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), apologizes]}
client: {health_check: none}
traffic: {rate: 20/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
faults: [{at: 500ms, kill: blue}]
expect: {lost: 0, failed_requests: at most 3}
