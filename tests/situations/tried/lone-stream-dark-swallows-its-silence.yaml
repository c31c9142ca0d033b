# The stream is silent for 2 s at a frozen node, and then it becomes dark.
# Right: inconclusive.
name: lone-stream-dark-swallows-its-silence
duration: 8s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: 
  - {at: 1s, for: 4s, pause: primary}
  - {at: 2900ms, for: 2100ms, kill: others}
expect: {switchover: < 1s}
