# The standby indents its JSON, so that of each event only the first brace is data.
# Right: inconclusive.
name: standby-sends-only-the-first-line-of-each-event
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: {'price': n})"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: json.dumps({'price': n}, indent=1))"
duration: 5s
traffic: {requests: [], streams: [{kind: sse, path: /prices, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {stream_gap: < 1s}
