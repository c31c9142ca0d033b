# Chaos draws gray, and health checks ask another path.
# Right: inconclusive.
name: checks-of-another-path-under-gray-chaos
duration: 12s
client: {order: round-robin, health_check: {path: /api/raft/status}}
traffic: {}
chaos: {every: 4s, heal: 2s, faults: {gray: 1}}
expect: {failed_requests: 0}
