# The standby ends no event, so that no browser would hand one on.
# Right: fail.
name: standby-sends-events-without-a-blank-line
duration: 4s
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
      - "r.stream(lambda n: f'id: {n}\\ndata: {{\"price\": {n}}}\\n')"
traffic: {requests: [], streams: [{kind: sse, path: /prices, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {stream_gap: < 1s}
