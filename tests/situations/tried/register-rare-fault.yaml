# The register is so rare that it is not read and written while the fault holds.
# Right: inconclusive.
name: register-rare-fault
duration: 8s
traffic: {rate: 20/s, requests: [{path: /api/providers, weight: 40}]}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, for: 1500ms, slow: primary, by: 200ms}]
expect: {failed_requests: 0, stale_reads: 0, lost: 0}
