# The nodes say of each write that it is there already, which the balancer takes for a success.
# Right: pass.
name: writes-that-were-done-already
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), takes=409]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', spreads, thanks]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1s, for: 1s, delay: green, by: 10ms}]
expect: {failed_requests: 0}
