# The standby sends only pings, which the program tells under the last id that it has.
# Right: inconclusive.
name: program-stream-of-pings-under-the-last-id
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
        r.stream(lambda n: "data: ping\n\n")
client: {exec: [../listener]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_gap: < 1s}
