# The first stub is back but slower than the client waits, so that the second one serves to the end.
# Right: inconclusive.
name: failback-to-a-stub-whose-answers-come-after-the-hang-up
duration: 5s
nodes: [{name: a}, {name: b, stub: {latency: 150ms}}]
client: {exec: [../optimist]}
traffic: {rate: 20/s, slow: 1s}
faults: [{at: 1s, slow: a, by: 250ms}, {at: 1100ms, for: 1s, kill: a}]
expect: {failed_requests: 0, failback: < 1s}
