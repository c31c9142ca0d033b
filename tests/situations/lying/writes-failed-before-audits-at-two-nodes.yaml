# The standby fails every write, and takes its audit, which a third node has got by then too.
# Right: inconclusive.
name: writes-failed-before-audits-at-two-nodes
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), takes=500]}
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
