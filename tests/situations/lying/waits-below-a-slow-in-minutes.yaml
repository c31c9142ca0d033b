# Callers wait for 4 s, and a `slow` of 500 ms lacks its last letter.
# Right: inconclusive.
name: waits-below-a-slow-in-minutes
duration: 6s
traffic: {slow: 500m}
client: {profile: none}
faults: [{at: 1s, for: 4s, pause: primary}]
expect: {downtime: < 500ms}
