# A fifth of the callers fail for good. The downtime is short only because the run is.
# Right: inconclusive.
name: dark-for-a-share-to-the-end
duration: 5s
nodes: 1
client: {profile: none}
traffic: {rate: 50/s}
faults: [{at: 1s, respond: primary, status: 500, ratio: 20%}]
expect: {downtime: < 2s}
