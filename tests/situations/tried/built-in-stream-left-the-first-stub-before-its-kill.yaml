# The stream left the first stub at a reset, and its later kill meets nobody.
# Right: inconclusive.
name: built-in-stream-left-the-first-stub-before-its-kill
duration: 9s
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults:
  - {at: 1s, for: 200ms, reset: primary}
  - {at: 6s, for: 3s, kill: primary, expect: {switchover: < 1s}}
expect: {stream_gap: < 1s}
