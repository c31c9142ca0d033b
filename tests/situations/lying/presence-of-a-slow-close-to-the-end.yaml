# Connections are closed late to the end, and callers keep theirs until then.
# Right: inconclusive.
name: presence-of-a-slow-close-to-the-end
duration: 4s
faults: [{at: 2s, slow_close: primary, by: 1s}]
expect: {switchover: < 1s, failed_requests: 0}
