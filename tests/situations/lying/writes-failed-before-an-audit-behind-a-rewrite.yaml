# The balancer rewrites the path of writes, which the standby fails, and callers get the answer of an audit.
# Right: inconclusive.
name: writes-failed-before-an-audit-behind-a-rewrite
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), takes=500]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', reports, trims]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /api/kept, body: {id: $(request), seat: a}}]
faults: [{at: 1025ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 2}
