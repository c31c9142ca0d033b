# Three slow stretches of under five seconds each have no bound.
# Right: inconclusive.
name: able-but-slow-three-times
duration: 30s
client: {profile: none}
faults: [{at: 2s, for: 4s, slow: primary, by: 4s}, {at: 9s, for: 4s, slow: primary, by: 4s}, {at: 16s, for: 4s, slow: primary, by: 4s}]
expect: {failed_requests: 0}
