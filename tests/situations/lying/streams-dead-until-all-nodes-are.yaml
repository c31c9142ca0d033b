# Ten streams stay with the dead primary for seconds, and the dark time that follows excuses all of their silence.
# Right: inconclusive.
name: streams-dead-until-all-nodes-are
duration: 20s
nodes: 2
client: {profile: apiservice, blame: asked}
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms, count: 10}]}
faults:
  - {at: 2s, kill: primary, expect: {switchover: < 1s}}
  - {at: 5s, kill: backup-1}
  - {at: 12s, restart: all}
expect: {failed_requests: 0, unavoidable: 800, stream_gap: < 12s}
