# Chance hits a spare in each of three runs.
# Right: inconclusive.
name: standby-only-by-chance
duration: 2s
repeat: 3
client: {profile: none}
faults: [{at: 1s, kill: one}]
expect: {failed_requests: 0}
