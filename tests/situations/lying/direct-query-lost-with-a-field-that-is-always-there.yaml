# The standby is asked without the query, and any answer has the `field`.
# Right: inconclusive.
name: direct-query-lost-with-a-field-that-is-always-there
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', strays, spreads]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: '/items?owner=bob', right: {field: items}}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2}
