# A throttle is far above what callers need.
# Right: inconclusive.
name: presence-throttle-far-above-the-need
duration: 6s
faults: [{at: 1s, for: 3s, throttle: primary, rate: 100MiB/s}]
client: {profile: none}
expect: {failed_requests: 0, switchover: < 1s}
