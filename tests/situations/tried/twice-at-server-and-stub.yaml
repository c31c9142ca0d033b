# A balancer sends a write to a frozen server, and again to a stub.
# Right: inconclusive.
name: twice-at-server-and-stub
duration: 6s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port)]}
  - {name: b, port: 8081}
services:
  - {name: lb, port: 8090, command: [../balancer, $(address), $(port), '$(address.a):$(port.a)',
       '$(address.b):$(port.b)', insists]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, right: {status: [200, 201]},
         body: {id: $(request), seat: a}}]}
faults:
  - {at: 2s, for: 2s, pause: a}
expect: {failed_requests: 0}
