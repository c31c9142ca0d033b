# Both nodes are dead and nginx says 404, which is right now and then.
# Right: inconclusive.
name: status-404-allowed-hides-nginx
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', error_page 502 =404 @excuse]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /a, right: [200, 404]}], rate: 20/s}
faults: [{at: 1s, kill: all}]
expect: {failed_requests: 0}
