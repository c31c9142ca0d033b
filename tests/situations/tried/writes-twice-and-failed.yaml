# Writes come to both servers, and fail all the same.
# Right: inconclusive.
name: writes-twice-and-failed
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', insists]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1s, for: 1500ms, pause: all}]
expect: {downtime: < 3s}
