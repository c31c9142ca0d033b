# The stream sits out a delay, is silent for 2 s at a frozen node, and then it becomes dark.
# Right: inconclusive.
name: lone-stream-dark-swallows-its-silence-after-a-good-fault
duration: 10s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: 
  - {at: 1s, for: 2s, delay: primary, by: 300ms}
  - {at: 4s, for: 4s, pause: primary}
  - {at: 5900ms, for: 2100ms, kill: others}
expect: {switchover: < 1s}
