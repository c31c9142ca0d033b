# One node reads from a copy that is 900 ms old, and 500 keys share the reads.
# Right: fail.
name: register-old-copy-among-many-keys
duration: 8s
nodes: [{name: a}, {name: b, stub: {copy: 900ms}}]
client: {order: round-robin}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
  keys: 500
traffic: {rate: 20/s}
faults: [{at: 1s, for: 4s, kill: a}]
expect: {failed_requests: 2, stale_reads: 0}
