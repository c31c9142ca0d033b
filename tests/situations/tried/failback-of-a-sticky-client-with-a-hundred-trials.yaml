# A sticky client closes its breaker by a hundred trials at the node that returned, and stays away.
# Right: fail.
name: failback-of-a-sticky-client-with-a-hundred-trials
client: {failback: sticky, breaker: {failures: 2, open: 1s, trials: 100}}
duration: 8s
nodes: 2
traffic: {rate: 50/s}
faults: [{at: 1s, for: 2s, kill: primary}]
expect: {failback: < 2s, failed_requests: 0}
