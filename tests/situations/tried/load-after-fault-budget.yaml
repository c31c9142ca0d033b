# A kill, then a peak under which a third fails to the end.
# Right: inconclusive.
name: load-after-fault-budget
duration: 8s
nodes: [{name: a}, {name: b, stub: {capacity: 50/s, queue: 5}}]
traffic: {rate: [20/s, {at: 6s, rate: 70/s}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 60}
