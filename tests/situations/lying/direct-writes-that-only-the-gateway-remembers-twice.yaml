# A spare dies, the node hangs up on two writes, and the gateway shows these from its cache.
# Right: inconclusive.
name: direct-writes-that-only-the-gateway-remembers-twice
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port), lacks=404, 'balks=2:0']}
  - {name: green, command: [../server, $(address), $(port), lacks=404]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', hastens, stays, memorizes]}
client: {direct: 'http://127.0.0.1:8090', keepalive: false}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}, right: {has: taken}}]
faults: [{at: 1s, kill: green}]
expect: {failed_requests: 2, lost: 0}
verify: {get: /kept/$(request), field: seat}
