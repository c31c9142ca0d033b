# A program that cannot leave the second node says that it is there, and current is killed.
# Right: fail.
name: program-stream-tells-its-node-and-current-is-killed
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
      s.tells["node"] = "backup"
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 3s, for: 3s, kill: current}]
expect: {switchover: < 1s, stream_gap: < 1s, stream_lost: 0}
