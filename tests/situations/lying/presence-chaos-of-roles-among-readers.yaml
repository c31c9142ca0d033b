# Chance makes nodes refuse writes, and all callers only read.
# Right: inconclusive.
name: presence-chaos-of-roles-among-readers
duration: 20s
client: {profile: none}
chaos: {every: 4s, faults: {wrong_role: 1}}
expect: {failed_requests: 0}
