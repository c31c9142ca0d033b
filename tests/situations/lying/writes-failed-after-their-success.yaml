# The balancer acknowledges slow writes early, and the standby then fails ten of them.
# Right: inconclusive.
name: writes-failed-after-their-success
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), commits=0.06]}
  - {name: green, command: [../server, $(address), $(port), commits=0.06, 'balks=10:500']}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', hastens]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 2}
