# For 3 s all callers wait at a frozen node while the other is well. Then a power cut excuses them.
# Right: inconclusive.
name: dark-time-swallows-a-late-detection
duration: 18s
nodes: 2
client: {health_check: none, attempt_timeout: 5s, request_deadline: 15s}
faults: [{at: 1s, for: 3s, kill: primary}, {at: 9s, pause: primary}, {at: 12s, for: 2s, kill: all}]
expect: {detection: < 500ms, unavoidable: 600, failed_requests: 0}
