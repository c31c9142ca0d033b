# The stream of a program that names no node comes to the new version of each.
# Right: pass.
name: program-stream-meets-each-new-version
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
duration: 9s
client: {exec: [../listener]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults:
  - at: 1s
    upgrade: all
    each: 3s
    to: {command: [../scripted, $(address), $(port), 'r.stream(lambda n: {"event": n})']}
expect: {stream_gap: < 1s}
