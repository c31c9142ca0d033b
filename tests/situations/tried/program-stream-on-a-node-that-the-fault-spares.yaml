# The stream lies on the first node and the second is killed, so no move is tried.
# Right: inconclusive.
name: program-stream-on-a-node-that-the-fault-spares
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
faults: [{at: 1s, for: 4s, kill: backup}]
expect: {stream_switchover: < 1s}
