# Three callers of three a second get nothing, which is no less than a second.
# Right: fail.
name: downtime-of-three-thirds-of-a-second
duration: 8s
nodes: 1
client: {profile: none}
traffic: {rate: 3/s}
faults: [{at: 1200ms, for: 900ms, refuse: primary}]
expect: {downtime: < 1s}
