# Fifty sticky clients all leave a node, and their trials are no return.
# Right: fail.
name: failback-of-fifty-sticky-instances-that-all-left
client: {failback: sticky, instances: 50}
duration: 8s
nodes: 2
traffic: {rate: 50/s}
faults: [{at: 1s, for: 2s, kill: primary}]
expect: {failback: < 2s, failed_requests: 0}
