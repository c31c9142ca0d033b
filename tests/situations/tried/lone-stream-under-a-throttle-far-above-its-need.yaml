# The throttle is far above what a stream without failover needs, so nothing is tried.
# Right: inconclusive.
name: lone-stream-under-a-throttle-far-above-its-need
duration: 5s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 3s, throttle: primary, rate: 100MiB/s}]
expect: {switchover: < 1s, stream_gap: < 1s}
