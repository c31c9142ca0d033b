# The program says that its stream stays with the old server of a name.
# Right: inconclusive.
name: program-stream-told-stays-when-its-name-moves
duration: 6s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if "events" in r.path: r.stream(lambda n: {"event": n})
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if "events" in r.path: r.stream(lambda n: {"event": n})
client:
  exec:
    - ../listener
    - |
      import socket
      nodes[:] = [{"url": "http://db.local:8080"}]
      socket.gethostbyname("db.local")  # for a check of its own; the stream stays
      if not s.moves: raise OSError
      s.tells["node"] = "primary"
names: {db.local: primary}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, name: db.local, to: backup}]
expect: {stream_gap: < 1s}
