# The run begins at a peak, which falls.
# Right: inconclusive.
name: load-first-slow
duration: 20s
nodes: [{name: a, stub: {capacity: 50/s, queue: 1000}}]
client: {profile: none, request_deadline: 30s}
traffic: {rate: [100/s, {at: 2s, rate: 30/s}]}
expect: {failed_requests: 0}
