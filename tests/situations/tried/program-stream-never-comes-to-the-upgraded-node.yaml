# The program lies on the second node, and the new version of the first, which has no stream, is never tried.
# Right: inconclusive.
name: program-stream-never-comes-to-the-upgraded-node
duration: 6s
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
client: {exec: [../listener]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 2s, upgrade: primary, each: 1s, to: {command: [../scripted, $(address), $(port), r.status = 500]}}]
expect: {stream_gap: < 1s}
