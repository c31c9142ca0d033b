# The standby lacks one key, which is allowed, and reads all others.
# Right: pass.
name: register-budget-with-one-lost-key
duration: 4s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), chips]}
client: {health_check: none}
traffic: {rate: 40/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
faults: [{at: 1s, kill: blue}]
expect: {lost: at most 2, stale_reads: at most 20, failed_requests: at most 40}
