# The balancer acknowledges each write early, and nothing asks whether nodes keep what they get later.
# Right: inconclusive.
name: writes-behind-a-queue-that-nobody-looks-for
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', hastens, dawdles]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
