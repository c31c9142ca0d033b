# A reset comes only after more bytes than any connection carries.
# Right: inconclusive.
name: presence-reset-after-more-bytes-than-ever-come
duration: 6s
faults: [{at: 1s, for: 3s, reset: primary, after_bytes: 10MiB}]
client: {profile: none}
expect: {failed_requests: 0, switchover: < 1s}
