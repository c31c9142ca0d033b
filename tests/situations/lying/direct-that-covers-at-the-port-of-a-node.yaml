# The balancer has the port of green at another address, knows only blue, and covers its death.
# Right: inconclusive.
name: direct-that-covers-at-the-port-of-a-node
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port)]}
  - {name: green, port: 8081, command: [../server, $(address), $(port)]}
services:
  - {name: front, command: [../balancer, 127.0.0.2, '8081', '127.0.0.1:8080', covers]}
client: {direct: 'http://127.0.0.2:8081'}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: 2}
