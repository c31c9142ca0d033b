# Without Retry-After the client is back long before 3 s are over.
# Right: fail.
name: peace-not-asked-for
duration: 6s
faults: [{at: 1s, for: 500ms, respond: primary, status: 503}]
expect: {failback: at least 2200ms, failed_requests: 0}
