# The balancer says 404 by itself, as the node did.
# Right: inconclusive.
name: status-404-made-up-and-right
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=404]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', misses, stays]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /a, right: 404}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
