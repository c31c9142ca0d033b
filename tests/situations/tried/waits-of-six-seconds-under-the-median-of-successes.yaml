# A fifth of the callers wait for up to 6 s, and only the median of the successes is bounded.
# Right: inconclusive.
name: waits-of-six-seconds-under-the-median-of-successes
duration: 9s
client: {order: round-robin, health_check: none, attempt_timeout: 8s, request_deadline: 30s}
traffic: {rate: 30/s}
faults: [{at: 1s, for: 6s, pause: primary}]
expect: {failed_requests: 0, latency_ok.p50: < 100ms}
