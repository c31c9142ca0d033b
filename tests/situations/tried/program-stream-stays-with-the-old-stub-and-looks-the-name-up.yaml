# The program looks the name up all the time, and its stream stays with the old stub.
# Right: inconclusive.
name: program-stream-stays-with-the-old-stub-and-looks-the-name-up
duration: 6s
client:
  exec:
    - ../listener
    - |
      import socket
      nodes[:] = [{"url": "http://db.local:8080"}]
      socket.gethostbyname("db.local")  # for a check of its own; the stream stays
      if not s.moves: raise OSError
names: {db.local: primary}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, name: db.local, to: backup-1}]
expect: {switchover: < 1s, stream_gap: < 1s}
