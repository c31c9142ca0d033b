# The standby writes Data with a capital, which browsers ignore.
# Right: fail.
name: standby-sends-events-with-a-capital-data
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
      - "r.stream(lambda n: f'id: {n}\\nData: {{\"price\": {n}}}\\n\\n')"
traffic: {requests: [], streams: [{kind: sse, path: /prices, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {stream_gap: < 1s}
