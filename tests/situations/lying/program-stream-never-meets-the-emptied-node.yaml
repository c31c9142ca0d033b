# The stream of a program stays with the second node, and nobody tries the emptied first.
# Right: inconclusive.
name: program-stream-never-meets-the-emptied-node
duration: 6s
nodes:
  - name: primary
    command: &feed
      - ../scripted
      - $(address)
      - $(port)
      - 'if shelf: shelf.mkdir(exist_ok=True); put("a", "b")'
      - 'r.stream(lambda n: {"event": n})'
    env: {SHELF: $(dir)/$(name)}
  - {name: backup, command: *feed}
client: {exec: [../listener]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, restart: primary, data: lost}]
expect: {stream_gap: < 1s}
