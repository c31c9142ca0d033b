# The backups turn streams away, but no stream ever asks them.
# Right: inconclusive.
name: stream-never-meets-503
seed: 1
duration: 5s
client: {profile: apiservice}
traffic: {rate: 50/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults:
  - {at: 500ms, for: 2s, respond: [backup-1, backup-2], status: 503, path: /api/metrics/raft/events/stream}
  - {at: 1s, for: 2s, kill: primary}
expect: {stream_gap: < 4s, stream_lost: 0, failed_requests: 0}
