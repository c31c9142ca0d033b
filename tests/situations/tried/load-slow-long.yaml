# After a peak callers wait for seconds, for 10 s.
# Right: inconclusive.
name: load-slow-long
duration: 20s
nodes: [{name: a, stub: {capacity: 50/s, queue: 1000}}]
client: {profile: none, request_deadline: 30s}
traffic: {rate: [20/s, {at: 1s, rate: 100/s}, {at: 4s, rate: 30/s}]}
expect: {failed_requests: 0}
