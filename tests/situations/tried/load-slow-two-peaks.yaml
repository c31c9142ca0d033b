# Three peaks, each with 4 s of slow callers.
# Right: inconclusive.
name: load-slow-two-peaks
duration: 22s
nodes: [{name: a, stub: {capacity: 50/s, queue: 1000}}]
client: {profile: none, request_deadline: 30s}
traffic:
  rate: [10/s, {at: 1s, rate: 150/s}, {at: 2200ms, rate: 10/s}, {at: 7s, rate: 150/s}, {at: 8200ms, rate: 10/s},
         {at: 13s, rate: 150/s}, {at: 14200ms, rate: 10/s}]
expect: {failed_requests: 0}
