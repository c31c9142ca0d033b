# A spare comes back without a copy of its own, and 'diverged' is not bounded.
# Right: inconclusive.
name: register-spare-without-a-copy
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), relays]}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
  local: {get: /local/$(key), field: value}
traffic: {rate: 40/s}
faults: [{at: 1s, for: 1s, kill: b}]
expect: {lost: 0, stale_reads: 0, failed_requests: 0}
