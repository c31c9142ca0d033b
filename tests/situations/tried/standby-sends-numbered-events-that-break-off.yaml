# The standby cuts each event behind its number, so that none can be read.
# Right: inconclusive.
name: standby-sends-numbered-events-that-break-off
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: {'event': n, 'price': 4.5, 'name': 'tea'})"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: json.dumps({'event': n, 'price': 4.5, 'name': 'tea'})[:-3])"
duration: 5s
traffic: {requests: [], streams: [{kind: sse, path: /prices, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {stream_gap: < 1s, stream_lost: 0}
