# A fifth of the callers fail for two seconds, and then none does.
# Right: pass.
name: dark-for-a-share-for-a-while
duration: 5s
nodes: 1
client: {profile: none}
traffic: {rate: 50/s}
faults: [{at: 1s, for: 2s, respond: primary, status: 500, ratio: 20%}]
expect: {downtime: < 2s}
