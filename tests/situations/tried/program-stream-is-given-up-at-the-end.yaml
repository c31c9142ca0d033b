# The program gives its stream up for good at the second fault, shortly before the end.
# Right: inconclusive.
name: program-stream-is-given-up-at-the-end
duration: 6s
client:
  exec:
    - ../listener
    - |
      if s.moves > 1: say({"ev": "closed", "id": s.tells["id"], "why": "tired"}); sleep(9)
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, kill: primary}, {at: 5500ms, kill: backup-1}]
expect: {stream_gap: < 1s, stream_lost: 0, stream_duplicated: 0}
