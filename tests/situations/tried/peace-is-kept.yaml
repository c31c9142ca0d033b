# With Retry-After the client stays away well beyond its own ejection.
# Right: pass.
name: peace-is-kept
duration: 6s
faults: [{at: 1s, for: 500ms, respond: primary, status: 503, retry_after: 3s}]
expect: {failback: at least 1500ms, failed_requests: 0}
