# Nobody leaves the slow primary. Since a spare is killed, it counts as the other node.
# Right: inconclusive.
name: able-but-slow-and-taken-for-another
duration: 12s
client: {profile: none}
faults: [{at: 2s, for: 6s, slow: primary, by: 700ms},{at: 2500ms, kill: backup-2}]
expect: {first_success: < 1s, latency.max: 1s}
