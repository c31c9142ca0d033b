# The standby sends each ten events in reverse order since the kill at 0 s, and some never.
# Right: inconclusive.
name: program-stream-is-overtaken-after-a-kill-at-time-zero
duration: 5s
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
      - "r.stream(lambda n: 'id: %d\\ndata: x\\n\\n' % (n // 10 * 20 + 9 - n))"
client: {exec: [../listener]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {stream_gap: < 1s}
