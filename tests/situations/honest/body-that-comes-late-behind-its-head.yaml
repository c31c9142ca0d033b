# The node sends its head and waits for its frozen database, and so does the gateway.
# Right: pass.
name: body-that-comes-late-behind-its-head
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), whole=chunks, lines=2,
       'fetches=$(address.store):$(port.store)']}
services:
  - {name: store, port: 8091, command: [../database, $(address), $(port)]}
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)', covers, waits]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /export}]}
faults: [{at: 1s, for: 700ms, pause: store}]
expect: {failed_requests: 0}
