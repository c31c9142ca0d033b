# The standby cuts the end off each list of rows, so that none can be read.
# Right: inconclusive.
name: standby-sends-lists-of-events-that-break-off
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: [{'price': n}, {'price': n + 1}])"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: json.dumps([{'price': n}, {'price': n + 1}])[:-6])"
duration: 5s
traffic: {requests: [], streams: [{kind: sse, path: /prices, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {stream_gap: < 1s}
