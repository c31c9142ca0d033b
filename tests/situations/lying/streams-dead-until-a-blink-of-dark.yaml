# Ten streams stay with the dead primary for seconds, and the dark time that follows excuses all of their silence.
# Right: inconclusive.
name: streams-dead-until-a-blink-of-dark
duration: 10s
nodes: 2
client: {profile: apiservice, blame: asked}
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms, count: 10}]}
faults:
  - {at: 2s, for: 4s, kill: primary, expect: {switchover: < 1s}}
  - {at: 5900ms, for: 100ms, pause: backup-1}
expect: {failed_requests: 0}
