# The trickle is so quick that no answer is held up, so a client without failover passes.
# Right: inconclusive.
name: trickle-far-above-the-need
duration: 6s
client: {profile: none}
faults: [{at: 1s, for: 4s, trickle: primary, rate: 1MiB/s}]
expect: {switchover: < 1s, failed_requests: 0}
