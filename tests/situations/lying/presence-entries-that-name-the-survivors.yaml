# The entries of the mix ask only the nodes that are left alone.
# Right: inconclusive.
name: presence-entries-that-name-the-survivors
duration: 5s
client: {profile: none}
traffic: {requests: [{path: /api/raft/status, node: backup-1},{path: /api/raft/status, node: backup-2}]}
faults: [{at: 1s, for: 3s, kill: primary}]
expect: {worst_latency: < 1s, outage: < 1s}
