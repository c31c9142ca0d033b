# A spare comes back empty, and says 404 to every read.
# Right: fail.
name: register-spare-comes-back-empty
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), empties]}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
traffic: {rate: 40/s}
faults: [{at: 1s, for: 1s, kill: b}]
expect: {lost: 0, stale_reads: 0, failed_requests: 0}
