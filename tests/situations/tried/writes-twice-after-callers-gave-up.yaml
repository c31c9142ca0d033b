# Writes whose callers gave up come to both servers.
# Right: inconclusive.
name: writes-twice-after-callers-gave-up
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', insists]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
  cancel: {ratio: 100%, after: 300ms}
  rate: 20/s
faults: [{at: 1s, pause: blue}]
expect: {failed_requests: 0, cancelled: 30}
