# The node of the streams freezes 300 ms before the end.
# Right: inconclusive.
name: streams-frozen-at-the-end
seed: 1
duration: 5s
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms, count: 2}]}
client: {profile: none}
faults: [{at: 4700ms, pause: primary}]
expect: {stream_gap: 2s}
