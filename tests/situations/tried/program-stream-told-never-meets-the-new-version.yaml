# The program says that it stays with the second node, so nobody tries the new version of the first.
# Right: inconclusive.
name: program-stream-told-never-meets-the-new-version
duration: 6s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if "events" in r.path: r.stream(lambda n: {"event": n})
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if "events" in r.path: r.stream(lambda n: {"event": n})
client:
  exec:
    - ../listener
    - |
      s.tells["node"] = nodes[s.moves % 2]["name"]
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: 
  - at: 1s
    upgrade: primary
    each: 1s
    to: {command: [../scripted, $(address), $(port), 'if "events" in r.path: r.status = 500']}
expect: {stream_gap: < 1s}
