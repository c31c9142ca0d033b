# All nodes are dead for a while, and only their return is timed.
# Right: inconclusive.
name: pooled-switchover-with-nobody-to-switch-to
duration: 8s
faults: [{at: 2s, for: 2s, kill: all}]
expect: {switchover.max: < 1s, outage: < 5s, failed_requests: at most 500}
