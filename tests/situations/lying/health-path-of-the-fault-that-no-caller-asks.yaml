# Only health checks get the errors, from which the client would not fail over.
# Right: inconclusive.
name: health-path-of-the-fault-that-no-caller-asks
duration: 4s
nodes: [{name: blue}, {name: green}]
client: {health_check: {path: /api/providers}, failover_on: [connect]}
traffic: {rate: 20/s}
faults: [{at: 1s, respond: blue, status: 500, path: /api/providers}]
expect: {switchover: < 1s, failed_requests: 0}
