# Events are late by 400 ms once a second since the kill at 0 s; the bound is 200 ms.
# Right: inconclusive.
name: stream-is-late-after-a-kill-at-time-zero
duration: 6s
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
      - "r.stream(lambda n: (sleep(0.4) if n % 20 == 0 else 0, {'event': n})[1])"
client: {health_check: {path: /health}}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 200ms}
