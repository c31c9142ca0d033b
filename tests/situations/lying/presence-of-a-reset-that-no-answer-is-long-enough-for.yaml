# Answers are to be reset after a megabyte, and none is so long.
# Right: inconclusive.
name: presence-of-a-reset-that-no-answer-is-long-enough-for
duration: 6s
faults: [{at: 2s, for: 3s, reset: primary, after_bytes: 1MiB}]
expect: {switchover: < 1s, failed_requests: 0}
