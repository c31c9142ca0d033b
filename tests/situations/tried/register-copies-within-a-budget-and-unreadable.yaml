# The copy of the standby lacks one key, which is allowed, and cannot read one in ten.
# Right: inconclusive.
name: register-copies-within-a-budget-and-unreadable
duration: 4s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), tears]}
client: {health_check: none}
traffic: {rate: 40/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  local: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
expect: {diverged: at most 2, lost: at most 2}
