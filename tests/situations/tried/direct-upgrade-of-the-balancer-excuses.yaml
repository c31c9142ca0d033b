# The new balancer answers each write itself.
# Right: inconclusive.
name: direct-upgrade-of-the-balancer-excuses
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults:
  - {at: 1s, upgrade: [front], each: 1500ms, to: {command: [../balancer, $(address), $(port),
         '$(address.blue):$(port.blue)', swallows]}}
expect: {downtime: < 2s}
