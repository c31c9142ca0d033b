# Chance draws only faults that writes would feel, and all callers read.
# Right: inconclusive.
name: presence-chaos-of-roles-with-spread-load
duration: 12s
client: {order: round-robin}
chaos: {every: 3s, heal: 2s, faults: {wrong_role: 1}}
expect: {failed_requests: 0}
