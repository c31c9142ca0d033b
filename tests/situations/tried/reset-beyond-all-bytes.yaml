# A reset waits for more bytes than any connection carries.
# Right: inconclusive.
name: reset-beyond-all-bytes
seed: 1
duration: 5s
faults: [{at: 1s, for: 3s, reset: primary, after_bytes: 1MiB}]
expect: {switchover: < 1s, failed_requests: 0}
