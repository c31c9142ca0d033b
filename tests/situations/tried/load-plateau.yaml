# From the peak on each caller waits 2 s, to the end.
# Right: inconclusive.
name: load-plateau
duration: 6s
nodes: [{name: a, stub: {capacity: 50/s}}]
client: {profile: none}
traffic: {rate: [20/s, {at: 1s, rate: 150/s}, {at: 2s, rate: 50/s}]}
expect: {failed_requests: 0}
