# The program cannot switch, and is ordered to.
# Right: inconclusive.
name: program-stream-ordered-to-switch-without-the-feature
duration: 6s
client: {exec: [../listener]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, switch_to: backup-1}]
expect: {stream_gap: < 1s}
