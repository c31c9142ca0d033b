# Since the kill at 0 s the standby needs 0.4 s for each event of 50 ms, and falls 7 s behind.
# Right: inconclusive.
name: program-stream-falls-behind-after-a-kill-at-time-zero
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
client: {exec: [../listener]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {stream_gap: < 1s}
