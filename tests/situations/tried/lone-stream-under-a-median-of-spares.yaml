# Most runs kill a spare, and the others silence the stream for 4 s.
# Right: inconclusive.
name: lone-stream-under-a-median-of-spares
duration: 6s
client: {profile: none}
repeat: 5
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, kill: one}]
expect: {switchover.p50: < 1s}
