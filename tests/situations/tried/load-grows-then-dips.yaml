# The standby cannot carry the load; the load dips in the last seconds.
# Right: inconclusive.
name: load-grows-then-dips
duration: 8s
nodes: [{name: a}, {name: b, stub: {capacity: 50/s}}]
traffic: {rate: [54/s, {at: 6s, rate: 20/s}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
