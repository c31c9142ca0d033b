# The standby answers each read with half of its JSON.
# Right: inconclusive.
name: register-reads-that-break-off
duration: 3s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), breaks-off]}
client: {health_check: none}
traffic: {rate: 20/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
faults: [{at: 500ms, kill: blue}]
expect: {stale_reads: 0, failed_requests: at most 3}
