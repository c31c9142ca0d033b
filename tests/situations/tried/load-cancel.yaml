# At the peak most callers give up.
# Right: inconclusive.
name: load-cancel
duration: 8s
nodes: [{name: a, stub: {capacity: 50/s, queue: 1000}}]
client: {profile: none, request_deadline: 30s}
traffic: {rate: [20/s, {at: 2s, rate: 100/s}, {at: 3s, rate: 20/s}], cancel: {ratio: 40%, after: 200ms}}
expect: {failed_requests: 0}
