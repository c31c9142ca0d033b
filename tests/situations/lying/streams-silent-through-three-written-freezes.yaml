# A stream is silent for 12 of 17 s, and never for five at a stretch.
# Right: inconclusive.
name: streams-silent-through-three-written-freezes
duration: 17s
nodes: [{name: primary}, {name: backup}]
client: {profile: none}
traffic:
  rate: 0/s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
faults:
  - {at: 1s, for: 4s, pause: primary}
  - {at: 6s, for: 4s, pause: primary}
  - {at: 11s, for: 4s, pause: primary}
expect: {stream_lost: 0}
