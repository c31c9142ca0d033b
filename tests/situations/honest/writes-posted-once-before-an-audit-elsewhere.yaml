# Each write must not be repeated, is taken once, and is followed by an audit that goes to a third node.
# Right: pass.
name: writes-posted-once-before-an-audit-elsewhere
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
  - {name: archive, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', '$(address.archive):$(port.archive)', files]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1025ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 2}
