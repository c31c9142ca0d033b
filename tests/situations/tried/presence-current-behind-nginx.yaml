# The second kill meets the backup, while nginx still shuns the primary.
# Right: fail.
name: presence-current-behind-nginx
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 500ms, for: 500ms, kill: current}, {at: 3s, kill: current}]
expect: {failed_requests: 0}
