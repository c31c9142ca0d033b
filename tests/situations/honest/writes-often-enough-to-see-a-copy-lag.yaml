# The copy is 800 ms behind, as its bound allows, and reads show it.
# Right: pass.
name: writes-often-enough-to-see-a-copy-lag
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
traffic: {rate: 10/s}
client: {order: round-robin}
nodes: [{name: a}, {name: b, stub: {copy: 800ms}}]
faults: [{at: 2s, for: 6s, kill: a}]
expect: {staleness: 1s, failed_requests: 1, lost: 0}
