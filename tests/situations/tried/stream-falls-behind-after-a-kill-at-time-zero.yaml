# The standby sends a quarter of the events, and falls ever further behind.
# Right: inconclusive.
name: stream-falls-behind-after-a-kill-at-time-zero
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.stream(lambda n: {"event": n})
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.stream(lambda n: sleep(0.2) or {"event": n})
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 0s, kill: primary}]
expect: {stream_gap: < 1s}
