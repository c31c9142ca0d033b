# The balancer signs each request, and forgets the query of the caller when it asks another stub.
# Right: inconclusive.
name: direct-query-lost-beside-a-signature-at-stubs
duration: 3s
nodes: [{name: blue}, {name: green}]
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', signs, strays, spreads]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: '/api/providers?owner=bob'}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2}
