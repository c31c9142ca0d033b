# Each event takes eight times its interval, and each silence keeps its bound.
# Right: inconclusive.
name: streams-ever-further-behind-by-long-silences
duration: 30s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 2s, throttle: primary, rate: 300B/s}]
expect: {stream_gap: < 2s, stream_lost: 0}
