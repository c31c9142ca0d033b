# After the failover callers read the value of another key.
# Right: fail.
name: register-values-of-other-keys
duration: 3s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), mixes-up]}
client: {health_check: none}
traffic: {rate: 20/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
faults: [{at: 500ms, kill: blue}]
expect: {stale_reads: 0, failed_requests: at most 3}
