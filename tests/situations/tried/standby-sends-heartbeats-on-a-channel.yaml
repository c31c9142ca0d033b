# The standby sends only messages whose channel is heartbeat, as exchanges do.
# Right: fail.
name: standby-sends-heartbeats-on-a-channel
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: {'channel': 'ticker', 'data': [{'price': n}]})"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: {'channel': 'heartbeat'})"
duration: 5s
traffic: {requests: [], streams: [{kind: sse, path: /prices, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {stream_gap: < 1s}
