# Half of all requests fail. The bound lacks the last letter of its unit.
# Right: inconclusive.
name: bound-in-minutes-for-milliseconds
duration: 6s
client: {profile: none}
faults: [{at: 1s, for: 3s, kill: primary}]
expect: {downtime: < 500m}
