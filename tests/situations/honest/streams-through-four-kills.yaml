# Whichever node feeds the stream is killed, four times over, and no event is lost.
# Right: pass.
name: streams-through-four-kills
duration: 9s
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults:
  - {at: 1s, for: 1s, kill: current}
  - {at: 3s, for: 1s, kill: current}
  - {at: 5s, for: 1s, kill: current}
  - {at: 7s, for: 1s, kill: current}
expect: {stream_gap: < 2s, stream_lost: 0, stream_duplicated: at most 20, failed_requests: 0}
