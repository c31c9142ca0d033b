# The standby lacks 40 % of the data, and a later peak on the primary thins these answers out.
# Right: inconclusive.
name: peak-thins-404
duration: 10s
nodes: [{name: a}, {name: b, stub: {missing: 40%}}]
traffic: {rate: [20/s, {at: 7s, rate: 2000/s}]}
faults: [{at: 2s, for: 3s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
