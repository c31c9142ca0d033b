# The standby refuses every write. The gateway acknowledges them, and shows them from its cache.
# Right: inconclusive.
name: direct-writes-that-only-the-gateway-remembers
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port), lacks=404]}
  - {name: green, command: [../server, $(address), $(port), lacks=404, 'balks=1000:500']}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', thanks, memorizes]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}, right: {has: taken}}]
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: 2, lost: 0}
verify: {get: /kept/$(request), field: seat}
