# The stream lies on the second node, and the kill of the first tries nothing.
# Right: inconclusive.
name: built-in-stream-left-the-first-node-at-once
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
duration: 6s
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 2s, for: 3s, kill: primary}]
expect: {switchover: < 1s, stream_gap: < 1s, stream_lost: 0}
