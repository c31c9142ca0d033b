# The program takes its stream to the node that it is told, and its caller notices nothing.
# Right: pass.
name: program-stream-follows-an-order-without-telling-its-node
duration: 4s
client:
  exec:
    - ../listener
    - |
      if nodes[0]["name"] == "backup-1" and not s.moves:
          s.moves = len(nodes) - 1  # The next one is the first.
          say(s.tells)
          raise OSError
  options: {features: [switch]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, switch_to: backup-1}]
expect: {stream_gap: < 1s}
