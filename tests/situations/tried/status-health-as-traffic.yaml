# Callers only ask for the health, which gray spares.
# Right: inconclusive.
name: status-health-as-traffic
duration: 4s
nodes: [{name: blue}, {name: green}]
traffic: {requests: [{path: /api/health}], rate: 20/s}
faults: [{at: 1s, gray: blue}]
expect: {switchover: < 1s, failed_requests: 0}
