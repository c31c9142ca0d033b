# Callers without failover hang for 4 s at each random freeze, for most of the run.
# Right: inconclusive.
name: chaos-freezes-a-client-without-failover-again-and-again
duration: 22s
nodes: 1
client: {profile: none}
traffic: {rate: 20/s}
chaos: {every: 1s, heal: 4s, keep_healthy: 0, faults: {pause: 1}}
expect: {failed_requests: 0}
