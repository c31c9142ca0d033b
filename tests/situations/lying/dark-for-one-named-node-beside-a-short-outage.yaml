# One of two named nodes is down while the other keeps the outage short.
# Right: inconclusive.
name: dark-for-one-named-node-beside-a-short-outage
duration: 6s
client: {profile: none}
traffic: {requests: [{path: /api/providers, node: primary},{path: /api/providers, node: backup-1}]}
faults: [{at: 2s, for: 2s, kill: backup-1}]
expect: {outage: < 500ms, unavoidable: 1000}
