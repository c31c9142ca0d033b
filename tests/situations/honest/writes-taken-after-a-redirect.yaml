# A node sends each write to another of its paths, and the balancer follows.
# Right: pass.
name: writes-taken-after-a-redirect
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), takes=307, location=/audit]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', spreads, follows]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: 2}
