# In a rush callers give up just before they would be slow.
# Right: inconclusive.
name: load-that-hides-from-downtime
duration: 12s
nodes: [{name: a, stub: &n {capacity: 100/s}}, {name: b, stub: *n}]
client: {order: round-robin}
traffic: {rate: [50/s, {at: 2s, rate: 400/s}, {at: 4s, rate: 50/s}], cancel: {ratio: 100%, after: 400ms}}
expect: {failed_requests: 0, downtime: < 100ms}
