# Since the rate rose the only node is out of rotation, to the end.
# Right: inconclusive.
name: load-that-all-are-shed-under-for-good
duration: 8s
nodes: [{name: a, stub: {capacity: 20/s}}]
traffic: {rate: [10/s, {at: 4s, rate: 40/s}]}
expect: {failed_requests: at most 150}
