# Each write is taken, and its audit goes to two nodes at once.
# Right: pass.
name: writes-taken-before-audits-at-two-nodes
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
  - {name: archive, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', '$(address.archive):$(port.archive)', broadcasts]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: PUT, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1025ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 2}
