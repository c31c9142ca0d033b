# The standby cuts the end off each event, so that none can be read.
# Right: inconclusive.
name: standby-sends-typed-events-that-break-off
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: {'type': 'price', 'value': n, 'name': 'tea'})"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: json.dumps({'type': 'price', 'value': n, 'name': 'tea'})[:-3])"
duration: 5s
traffic: {requests: [], streams: [{kind: sse, path: /prices, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {stream_gap: < 1s}
