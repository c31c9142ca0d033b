# Writes that a frozen node has taken in go to the next one too, and each is followed by an audit at a third.
# Right: inconclusive.
name: writes-posted-twice-before-an-audit-elsewhere
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
  - {name: archive, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', '$(address.archive):$(port.archive)', files, insists]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1025ms, for: 2s, pause: blue}]
expect: {worst_latency: < 3s, failed_requests: 2}
