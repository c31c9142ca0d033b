# One node is 800 ms behind, and with some seeds only the other is read soon after a write.
# Right: fail.
name: register-copy-that-lags-beside-a-fresh-node
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
traffic: {rate: 3/s}
client: {order: round-robin}
nodes: [{name: a}, {name: b, stub: {copy: 800ms}}, {name: c}]
faults: [{at: 2s, for: 6s, kill: a}]
expect: {staleness: 100ms, stale_reads: 0, lost: 0}
