# The standby has only errors for the second feed, and only the first takes any messages.
# Right: inconclusive.
name: any-messages-of-one-feed-beside-errors-of-another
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
      - "r.stream(lambda n: {'error': 'no database'} if 'orders' in r.path else {'price': n})"
duration: 6s
client: {health_check: {path: /health}}
traffic:
  requests: []
  streams: [{kind: sse, path: /prices, interval: 50ms, messages: any}, {kind: sse, path: /orders, interval: 50ms}]
faults: [{at: 1s, kill: a}]
expect: {stream_switchover: < 1s}
