# Health checks alone are to fail, and no caller notices.
# Right: pass.
name: health-checks-of-another-path-fail-on-purpose
duration: 4s
nodes: [{name: blue}, {name: green}]
client: {health_check: {path: /api/providers}, failover_on: [connect]}
traffic: {rate: 20/s}
faults: [{at: 1s, respond: blue, status: 500, path: /api/providers}]
expect: {failed_requests: 0}
