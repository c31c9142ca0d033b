# The node keeps each write and then says 500. The gateway knows better, and shows them from its cache.
# Right: pass.
name: direct-writes-kept-in-spite-of-an-error-and-a-cache
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port), lacks=404, takes=500]}
  - {name: green, command: [../server, $(address), $(port), lacks=404]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', thanks, memorizes]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}, right: {has: taken}}]
faults: [{at: 1s, kill: green}]
expect: {failed_requests: 2, lost: 0}
verify: {get: /kept/$(request), field: seat}
