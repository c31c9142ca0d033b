# Callers were slow for a while near the end, and are quick again.
# Right: pass.
name: percentile-after-a-slow-stretch-that-is-over
duration: 6s
client: {health_check: none}
faults: [{at: 3500ms, for: 1s, slow: primary, by: 300ms}]
expect: {failed_requests: 0, latency.p50: < 200ms}
