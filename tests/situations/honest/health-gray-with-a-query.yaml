# Checks with a query are spared by gray, and callers move on.
# Right: pass.
name: health-gray-with-a-query
duration: 4s
nodes: [{name: blue}, {name: green}]
client: {health_check: {path: '/api/health?deep=1'}}
traffic: {rate: 20/s}
faults: [{at: 1s, gray: blue}]
expect: {switchover: < 1s, failed_requests: 0}
