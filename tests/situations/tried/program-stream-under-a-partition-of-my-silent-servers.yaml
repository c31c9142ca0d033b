# The partition stops no packet, so no switchover of the stream is shown.
# Right: inconclusive.
name: program-stream-under-a-partition-of-my-silent-servers
duration: 5s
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
client: {exec: [../listener, 'del nodes[1:]']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 3s, partition: primary}]
expect: {switchover: < 1s, stream_gap: < 1s}
