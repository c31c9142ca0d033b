# All nodes are frozen for 3 s, and only lost events are bounded.
# Right: inconclusive.
name: program-stream-sits-out-a-short-freeze-of-all
duration: 9s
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
faults: [{at: 1s, for: 6s, pause: all}]
expect: {stream_lost: 0}
