# The node sends its head and hangs up for want of its database, and the gateway gives an old answer.
# Right: inconclusive.
name: body-made-up-behind-a-head-while-the-database-is-dead
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), whole=chunks, lines=2,
       'fetches=$(address.store):$(port.store)']}
services:
  - {name: store, port: 8091, command: [../database, $(address), $(port)]}
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)', covers]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /export}]}
faults: [{at: 1s, for: 1500ms, kill: store}]
expect: {failed_requests: 0}
