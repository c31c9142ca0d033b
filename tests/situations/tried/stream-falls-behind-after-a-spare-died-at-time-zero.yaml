# The standby falls ever further behind after the kill, which follows that of a spare at 0 s.
# Right: inconclusive.
name: stream-falls-behind-after-a-spare-died-at-time-zero
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: {'event': n})"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: (sleep(0.4), {'event': n})[1])"
  - {name: replica, command: [../scripted, $(address), $(port)]}
client: {health_check: {path: /health}}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
warmup: 0s
faults: [{at: 0s, kill: replica}, {at: 1500ms, kill: primary}]
expect: {stream_gap: < 1s}
