# A node refuses writes where the only callers are streams.
# Right: inconclusive.
name: streams-wrong-role
seed: 1
duration: 5s
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms, count: 2}]}
faults: [{at: 2s, wrong_role: primary}]
expect: {switchover: 1s}
