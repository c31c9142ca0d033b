# Most runs kill a spare, and the others silence the stream for 4 s, behind a median of gaps.
# Right: inconclusive.
name: lone-stream-under-a-median-of-gaps
duration: 6s
client: {profile: none}
repeat: 5
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, kill: one}]
expect: {stream_gap.p50: < 1s}
