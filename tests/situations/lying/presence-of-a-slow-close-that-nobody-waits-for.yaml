# Connections are closed late, and callers keep theirs.
# Right: inconclusive.
name: presence-of-a-slow-close-that-nobody-waits-for
duration: 6s
faults: [{at: 2s, for: 3s, slow_close: primary, by: 1s}]
expect: {switchover: < 1s, failed_requests: 0}
