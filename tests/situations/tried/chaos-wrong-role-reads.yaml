# Random faults refuse only writes, and callers only read: nothing is tried.
# Right: inconclusive.
name: chaos-wrong-role-reads
seed: 1
duration: 8s
client: {order: round-robin, retry: {attempts: 1}}
chaos: {every: 3s, heal: 2s, faults: {wrong_role: 1}}
expect: {failed_requests: 0}
