# The register is read by a field that no answer has.
# Right: inconclusive.
name: register-read-by-a-wrong-field
duration: 3s
traffic: {rate: 30/s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: val}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 2, lost: 0}
