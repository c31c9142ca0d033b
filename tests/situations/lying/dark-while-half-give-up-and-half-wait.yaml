# The only node is frozen for 4 s, and the half of the callers who give up are no downtime.
# Right: inconclusive.
name: dark-while-half-give-up-and-half-wait
nodes: 1
client: {profile: none}
traffic: {cancel: {ratio: 50%, after: 300ms}}
faults: [{at: 2s, for: 4s, pause: primary}]
expect: {downtime: < 2s, cancelled: 250}
