# All nodes are down for two thirds of the run, and only avoidable failures are bounded.
# Right: inconclusive.
name: dark-for-two-thirds-of-a-run-in-a-flap
duration: 8s
faults: [{at: 1s, for: 6s, flap: all, every: 3s, down: 2s}]
expect: {worst_latency: < 3s, failed_requests: 0}
