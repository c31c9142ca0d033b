# The program never looks the name up, and its stream stays with the old node.
# Right: inconclusive.
name: program-stream-stays-when-its-name-moves
duration: 6s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.stream(lambda n: {"event": n})
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.stream(lambda n: {"event": n})
client: {exec: [../listener]}
names: {db.local: primary}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, name: db.local, to: backup}]
expect: {switchover: < 1s, stream_gap: < 1s}
