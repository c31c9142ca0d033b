# The balancer waits for its frozen node, so no return is tried.
# Right: inconclusive.
name: failback-behind-a-balancer-that-never-left
duration: 5s
nodes: [{name: a, port: 8080}, {name: b, port: 8081}]
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.a):$(port.a)',
       '$(address.b):$(port.b)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 200ms, pause: a}]
expect: {failback: < 2s, failed_requests: 0}
