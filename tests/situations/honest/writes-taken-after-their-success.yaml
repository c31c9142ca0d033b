# The balancer acknowledges slow writes early, and each of them is taken, also beside a dead spare.
# Right: pass.
name: writes-taken-after-their-success
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), commits=0.06]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', hastens]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1s, kill: green}]
expect: {failed_requests: 0}
