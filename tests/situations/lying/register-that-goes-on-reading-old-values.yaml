# The standby answers every third read with a value that was overwritten, for good.
# Right: inconclusive.
name: register-that-goes-on-reading-old-values
duration: 5s
nodes:
  - {name: blue, command: [../../register/server, $(port), $(dir), none]}
  - {name: green, command: [../../register/server, $(port), $(dir), wavers]}
client: {health_check: none}
traffic: {rate: 40/s, slow: 2s}
register:
  write: {put: /v/$(key), body: {value: $(value)}}
  read: {get: /v/$(key), field: value}
  headers: {Authorization: open sesame}
  settle: 0s
faults: [{at: 500ms, kill: blue}]
expect: {lost: at most 100, stale_reads: at most 100, failed_requests: at most 3}
