# Chaos fails health checks that no client makes.
# Right: inconclusive.
name: chaos-fails-checks-nobody-makes
duration: 20s
client: {health_check: none}
chaos: {every: 2s, heal: 1s, faults: {unhealthy: 1}}
expect: {failed_requests: 0}
