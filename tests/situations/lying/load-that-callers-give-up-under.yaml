# The rate rises until nearly all callers give up.
# Right: fail.
name: load-that-callers-give-up-under
duration: 12s
nodes: [{name: a, stub: &n {capacity: 100/s, queue: 20}}, {name: b, stub: *n}]
client: {order: round-robin}
traffic: {rate: [50/s, {at: 2s, rate: 400/s, over: 9s}], cancel: {ratio: 100%, after: 150ms}}
expect: {failed_requests: 0}
