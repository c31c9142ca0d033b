# Callers wait for 12 s and fail, and only those are counted who are slow and served.
# Right: inconclusive.
name: dark-waits-that-end-in-failure
duration: 16s
client: {profile: none, attempt_timeout: 12s, request_deadline: 12s}
faults: [{at: 1s, for: 200ms, hang: primary}]
expect: {slow_requests: 0, failed_requests: at most 30}
