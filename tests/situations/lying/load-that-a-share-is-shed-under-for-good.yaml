# Since the rate rose one caller in fourteen is turned away, to the end.
# Right: inconclusive.
name: load-that-a-share-is-shed-under-for-good
duration: 15s
nodes: [{name: a, stub: {capacity: 20/s, queue: 1}}]
client: {profile: none}
traffic: {rate: [10/s, {at: 2s, rate: 21.5/s}]}
expect: {downtime: < 2s}
