# Chance closes connections late, and callers keep theirs.
# Right: inconclusive.
name: presence-chaos-of-slow-closes
duration: 20s
client: {profile: none}
nodes: 2
chaos: {every: 4s, heal: 2s, faults: {slow_close: 1}}
expect: {failed_requests: 0}
