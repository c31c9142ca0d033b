# The standby gets a key only when somebody reads it there, and no caller does.
# Right: fail.
name: register-copy-that-only-a-read-repairs
duration: 1s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), repairs]}
client: {health_check: none}
traffic: {rate: 15/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  local: {get: /raw/$(key)}
  headers: {Authorization: open sesame}
  settle: 0s
expect: {lost: 0, stale_reads: 0, diverged: 0}
