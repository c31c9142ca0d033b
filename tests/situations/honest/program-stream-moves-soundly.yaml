# The stream of a program moves to the standby and misses nothing.
# Right: pass.
name: program-stream-moves-soundly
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
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {stream_gap: < 1s, stream_lost: 0, stream_duplicated: 0}
