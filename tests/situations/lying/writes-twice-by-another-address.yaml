# The balancer repeats writes that it has sent to a frozen node, which it reaches by 127.0.1.1.
# Right: inconclusive.
name: writes-twice-by-another-address
duration: 4s
nodes:
  - {name: blue, command: [../server, 0.0.0.0, $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '127.0.1.1:$(port.blue)',
       '$(address.green):$(port.green)', insists]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}, right: taken}]
faults: [{at: 1s, for: 2s, pause: blue}]
verify: {get: "/kept/$(request)", field: seat}
expect: {lost: at most 50, downtime: < 2s}
