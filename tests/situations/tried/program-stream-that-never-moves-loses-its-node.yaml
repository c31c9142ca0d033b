# A program that cannot leave its node lies on the second, which is killed.
# Right: fail.
name: program-stream-that-never-moves-loses-its-node
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if r.n == 1: r.status = 503  # still loading
        else: r.stream(lambda n: {"event": n})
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
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 3s, for: 3s, kill: backup}]
expect: {switchover: < 1s, stream_gap: < 1s, stream_lost: 0}
