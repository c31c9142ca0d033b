# The stream of a program stays with the second node, and nobody tries the new version of the first.
# Right: inconclusive.
name: program-stream-never-meets-the-new-version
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
duration: 6s
client: {exec: [../listener]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults:
  - at: 1s
    upgrade: primary
    each: 1s
    to: {command: [../scripted, $(address), $(port), 'if "events" in r.path: r.status = 500']}
expect: {stream_gap: < 1s}
