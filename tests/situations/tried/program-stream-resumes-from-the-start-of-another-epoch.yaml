# The standby counts from far above, and the events between are lost, unbounded.
# Right: inconclusive.
name: program-stream-resumes-from-the-start-of-another-epoch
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
        r.stream(lambda n: f"id: {n + 500}\ndata: x\n\n")
client: {exec: [../listener]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {stream_gap: < 1s}
