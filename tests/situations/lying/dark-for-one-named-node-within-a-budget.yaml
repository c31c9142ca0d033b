# One of two named nodes is down for 2 s. Its failures are allowed, but not for so long in a row.
# Right: inconclusive.
name: dark-for-one-named-node-within-a-budget
duration: 6s
client: {profile: none}
traffic: {requests: [{path: /api/providers, node: primary},{path: /api/providers, node: backup-1}]}
faults: [{at: 2s, for: 2s, kill: backup-1}]
expect: {outage: < 500ms, failed_requests: 150}
