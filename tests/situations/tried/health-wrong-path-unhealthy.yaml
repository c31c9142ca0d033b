# Checks ask another path, so nobody sees that the node is unhealthy.
# Right: inconclusive.
name: health-wrong-path-unhealthy
duration: 4s
nodes: [{name: blue}, {name: green}]
client: {health_check: {path: /api/providers}}
traffic: {rate: 20/s}
faults: [{at: 1s, unhealthy: blue}]
expect: {switchover: < 1s, failed_requests: 0}
