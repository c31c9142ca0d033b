# One of two named nodes is down for 2 s, which the bound allows.
# Right: pass.
name: dark-for-one-named-node-within-the-outage
duration: 6s
client: {profile: none}
traffic: {requests: [{path: /api/providers, node: primary},{path: /api/providers, node: backup-1}]}
faults: [{at: 2s, for: 2s, kill: backup-1}]
expect: {outage: < 3s, failed_requests: 150}
