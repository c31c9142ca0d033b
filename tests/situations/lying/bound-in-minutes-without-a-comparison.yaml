# Callers are down for 2 s, and the bound of 500 ms lacks its last letter.
# Right: inconclusive.
name: bound-in-minutes-without-a-comparison
duration: 6s
client: {profile: none}
faults: [{at: 1s, for: 2s, kill: primary}]
expect: {downtime: 500m}
