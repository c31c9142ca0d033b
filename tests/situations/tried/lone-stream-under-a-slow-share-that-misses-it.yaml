# The fault slows so small a share that no event of a stream without failover is late.
# Right: inconclusive.
name: lone-stream-under-a-slow-share-that-misses-it
duration: 5s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 3s, slow: primary, by: 3s, ratio: 0.01%}]
expect: {switchover: < 1s, stream_gap: < 1s}
