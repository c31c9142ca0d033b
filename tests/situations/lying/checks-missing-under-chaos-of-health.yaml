# Chaos draws only unhealthy, and the client has no health checks.
# Right: inconclusive.
name: checks-missing-under-chaos-of-health
duration: 12s
client: {order: round-robin, health_check: none}
traffic: {}
chaos: {every: 4s, heal: 2s, faults: {unhealthy: 1}}
expect: {failed_requests: 0}
