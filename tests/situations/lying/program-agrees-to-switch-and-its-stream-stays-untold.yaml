# The program agrees to switch and its stream stays with the first stub, so nothing is tried.
# Right: inconclusive.
name: program-agrees-to-switch-and-its-stream-stays-untold
duration: 5s
client:
  exec: [../listener]
  options: {features: [switch]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, switch_to: backup-1}]
expect: {stream_gap: < 1s, stream_lost: 0}
