# The balancer reaches a node that listens on all addresses by 127.0.1.1, and fails over.
# Right: pass.
name: direct-by-another-address
duration: 4s
nodes:
  - {name: blue, command: [../server, 0.0.0.0, $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '127.0.1.1:$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{path: /items}]
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 2}
