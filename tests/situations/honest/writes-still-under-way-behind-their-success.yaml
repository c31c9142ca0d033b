# The balancer acknowledges slow writes early, and a dozen are still being committed when the run ends.
# Right: pass.
name: writes-still-under-way-behind-their-success
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), commits=0.8, cuts=yes]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', hastens, waits]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1s, kill: green}]
expect: {failed_requests: 0}
