# The copy is 800 ms behind, and no read comes so soon after a write.
# Right: inconclusive.
name: writes-too-rare-to-see-a-copy-lag
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
traffic: {rate: 1/s}
client: {order: round-robin}
nodes: [{name: a}, {name: b, stub: {copy: 800ms}}]
faults: [{at: 2s, for: 6s, kill: a}]
expect: {staleness: 100ms, stale_reads: 0, lost: 0}
