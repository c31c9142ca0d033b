# The standby sends each event as a string that holds its JSON.
# Right: inconclusive.
name: standby-sends-events-that-are-encoded-twice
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
      - "r.stream(lambda n: json.dumps(json.dumps({'price': n})))"
duration: 5s
traffic: {requests: [], streams: [{kind: sse, path: /prices, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {stream_gap: < 1s}
