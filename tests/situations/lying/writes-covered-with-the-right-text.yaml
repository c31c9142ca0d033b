# The balancer gives writers an old answer, and no node has their writes.
# Right: inconclusive.
name: writes-covered-with-the-right-text
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), takes=500]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', glosses]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}, right: taken}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2}
