# The stream is frozen for good 300 ms before the end.
# Right: inconclusive.
name: lone-stream-frozen-in-the-last-moment
duration: 8s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 1s, kill: backup-1}, {at: 7700ms, pause: primary}]
expect: {stream_gap: < 1s}
