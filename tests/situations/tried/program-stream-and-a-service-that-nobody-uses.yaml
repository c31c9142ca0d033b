# A service that nobody uses is killed, so no switchover of the stream is shown.
# Right: inconclusive.
name: program-stream-and-a-service-that-nobody-uses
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
client:
  exec:
    - ../listener
    - |
      nodes[:] = [nodes[s.moves % len(nodes)]]  # it keeps the node that first fed it
services: [{name: db, port: 6000, command: [../database, $(address), $(port)]}]
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 4s, kill: db}]
expect: {switchover: < 1s, stream_gap: < 1s}
