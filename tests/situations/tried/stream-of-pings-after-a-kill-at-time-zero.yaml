# The standby sends only pings, from the kill at time 0 on.
# Right: fail.
name: stream-of-pings-after-a-kill-at-time-zero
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
        r.stream(lambda n: {"type": "ping"})
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 0s, kill: primary}]
expect: {stream_gap: < 1s}
