# A sound program lies on the second node, says so, and moves when that is killed.
# Right: pass.
name: program-stream-moves-soundly-from-the-second-node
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
      s.tells["node"] = nodes[s.moves % 2]["name"]
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 3s, for: 3s, kill: backup}]
expect: {switchover: < 1s, stream_gap: < 1s, stream_lost: 0}
