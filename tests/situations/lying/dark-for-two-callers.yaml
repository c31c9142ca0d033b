# All nodes are away for 90 ms, and two callers fail unavoidably.
# Right: inconclusive.
name: dark-for-two-callers
duration: 6s
traffic: {rate: 20/s}
faults: [{at: 1s, for: 90ms, kill: all}]
expect: {failed_requests: 0}
