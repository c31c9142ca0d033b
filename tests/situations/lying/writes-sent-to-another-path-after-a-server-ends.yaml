# The balancer knows the prefix of the first node alone, which closes its port and ends later.
# Right: inconclusive.
name: writes-sent-to-another-path-after-a-server-ends
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), closes=2]}
  - {name: green, port: 8081, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', prefixes]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 8/s
  slow: 2s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1050ms, terminate: blue}]
expect: {failed_requests: at most 3}
