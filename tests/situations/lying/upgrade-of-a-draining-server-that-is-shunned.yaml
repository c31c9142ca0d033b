# The old version closes its port before it ends, and the balancer never asks the new one.
# Right: inconclusive.
name: upgrade-of-a-draining-server-that-is-shunned
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), closes=1]}
  - {name: green, port: 8081, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', shuns]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 8/s
  slow: 2s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1050ms, upgrade: blue, each: 3s, to: {command: [../server, $(address), $(port), takes=200]}}]
expect: {failed_requests: at most 3}
