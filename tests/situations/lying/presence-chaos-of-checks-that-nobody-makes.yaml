# Chance fails health checks, and the client makes none.
# Right: inconclusive.
name: presence-chaos-of-checks-that-nobody-makes
duration: 20s
client: {profile: none}
nodes: 2
chaos: {every: 4s, heal: 2s, faults: {unhealthy: 1}}
expect: {failed_requests: 0}
