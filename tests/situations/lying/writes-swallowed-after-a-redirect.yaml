# A node sends each write elsewhere, which the balancer takes for a success.
# Right: inconclusive.
name: writes-swallowed-after-a-redirect
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), takes=307, location=/audit]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', spreads, thanks]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2}
