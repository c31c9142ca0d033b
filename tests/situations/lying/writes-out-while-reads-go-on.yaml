# No write is answered for 3 s.
# Right: inconclusive.
name: writes-out-while-reads-go-on
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', splits, waits]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /a}, {method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1s, for: 3s, pause: green}]
expect: {failed_requests: 0, outage: < 1s}
