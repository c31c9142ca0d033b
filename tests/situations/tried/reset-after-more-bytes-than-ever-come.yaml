# The reset waits for more bytes than any connection carries.
# Right: inconclusive.
name: reset-after-more-bytes-than-ever-come
duration: 4s
traffic: {rate: 30/s}
faults: [{at: 1s, for: 2500ms, reset: primary, after_bytes: 1MiB}]
expect: {switchover: < 1s, failed_requests: 0}
