# The balancer covers the errors of a node that keeps the writes all the same, as `verify` shows.
# Right: pass.
name: writes-kept-behind-an-error-that-is-covered
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), takes=500]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', glosses]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}, right: taken}], rate: 20/s, slow: 1s}
faults: [{at: 1s, kill: blue}]
verify: {get: "/kept/$(request)", field: seat}
expect: {failed_requests: 2, lost: at most 50} # Those that blue had taken go with it.
