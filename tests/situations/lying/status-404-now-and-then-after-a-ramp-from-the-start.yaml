# The rate rises before any answer, and the standby lacks one item in twenty.
# Right: inconclusive.
name: status-404-now-and-then-after-a-ramp-from-the-start
warmup: 0s
duration: 10s
nodes: [{name: primary}, {name: standby, stub: {missing: 5%}}]
traffic: {rate: [10/s, {at: 0s, rate: 100/s, over: 2s}]}
faults: [{at: 5s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
