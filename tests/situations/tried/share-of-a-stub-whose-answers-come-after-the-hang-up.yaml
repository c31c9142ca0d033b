# The first stub is slower than the client waits, and the second one serves most callers.
# Right: fail.
name: share-of-a-stub-whose-answers-come-after-the-hang-up
duration: 5s
nodes: [{name: a}, {name: b, stub: {latency: 150ms}}]
client: {exec: [../optimist]}
traffic: {rate: 20/s, slow: 1s}
faults: [{at: 1s, slow: a, by: 250ms}]
expect: {failed_requests: 0, share.a: at least 50%}
