# Callers ask a node itself, so killing the balancer meets nobody.
# Right: inconclusive.
name: direct-past-the-balancer
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8080'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, kill: front}]
expect: {switchover: < 1s, failed_requests: 0}
