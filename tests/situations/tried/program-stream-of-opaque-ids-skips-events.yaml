# The ids are opaque, and the standby does not resume, so events are lost unseen.
# Right: inconclusive.
name: program-stream-of-opaque-ids-skips-events
duration: 6s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        del r.headers["Last-Event-ID"]
        r.stream(lambda n: f"id: {n}-0\ndata: x\n\n")
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        del r.headers["Last-Event-ID"]
        r.stream(lambda n: f"id: {n}-0\ndata: x\n\n")
client: {exec: [../listener]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 4s, pause: primary}]
expect: {stream_gap: < 1s, stream_lost: 0, stream_duplicated: 0}
