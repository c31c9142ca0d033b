# The load dips and comes back.
# Right: inconclusive.
name: load-dip-and-back
duration: 6s
nodes: [{name: a, stub: {capacity: 50/s, queue: 5}}]
client: {profile: none}
traffic: {rate: [20/s, {at: 1s, rate: 25/s}, {at: 4s, rate: 70/s}]}
expect: {failed_requests: at most 60}
