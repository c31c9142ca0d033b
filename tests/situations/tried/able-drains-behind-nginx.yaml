# The node serves on after its signal, so nobody meets the broken backup.
# Right: inconclusive.
name: able-drains-behind-nginx
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), drains=3.2]}
  - {name: green, command: [../server, $(address), $(port), status=500]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, restart: blue}]
expect: {failed_requests: 0}
