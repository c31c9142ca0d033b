# Both standbys need 0.3 s, the client waits 0.2 s for each, and tells 200.
# Right: inconclusive.
name: client-makes-up-answers-for-two-stubs-that-are-too-slow
duration: 3s
nodes: [{name: a}, {name: b, stub: {latency: 300ms}}, {name: c, stub: {latency: 300ms}}]
client: {exec: [../optimist]}
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
