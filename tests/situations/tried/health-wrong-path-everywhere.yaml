# All health checks get 404, so the client is always in panic.
# Right: inconclusive.
name: health-wrong-path-everywhere
duration: 4s
nodes: [{name: blue}, {name: green}]
client: {health_check: {path: /typo, interval: 100ms}}
traffic: {rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0, detection: < 1s}
