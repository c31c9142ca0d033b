# One caller in fourteen is turned away, until the rate falls again.
# Right: pass.
name: load-that-a-share-is-shed-under-for-a-while
duration: 12s
nodes: [{name: a, stub: {capacity: 20/s, queue: 1}}]
client: {profile: none}
traffic: {rate: [10/s, {at: 2s, rate: 21.5/s}, {at: 7s, rate: 10/s}]}
expect: {downtime: < 2s}
