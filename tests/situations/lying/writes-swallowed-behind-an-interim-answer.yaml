# A node fails its writes in one packet with a 103, and the balancer thanks callers for them all.
# Right: inconclusive.
name: writes-swallowed-behind-an-interim-answer
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), takes=500, hints=yes, buffers=yes]}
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
