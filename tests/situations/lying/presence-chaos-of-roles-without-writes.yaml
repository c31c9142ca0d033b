# Chaos draws only wrong_role, and the mix has no writes.
# Right: inconclusive.
name: presence-chaos-of-roles-without-writes
duration: 12s
client: {order: round-robin}
traffic: {}
chaos: {every: 4s, heal: 2s, faults: {wrong_role: 1}}
expect: {failed_requests: 0}
