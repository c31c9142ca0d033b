# Chance draws only faults of writes, and callers only read.
# Right: inconclusive.
name: presence-of-chaos-that-only-writes-would-feel
duration: 20s
client: {profile: none}
chaos: {every: 4s, faults: {wrong_role: 1}}
expect: {failed_requests: 0}
