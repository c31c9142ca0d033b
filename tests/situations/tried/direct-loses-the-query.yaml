# The standby is asked without the query.
# Right: inconclusive.
name: direct-loses-the-query
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', strays]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: '/items?a=b'}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
