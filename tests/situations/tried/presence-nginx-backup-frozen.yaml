# The frozen backup serves no caller.
# Right: inconclusive.
name: presence-nginx-backup-frozen
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, pause: green}]
expect: {switchover: < 1s, failed_requests: 0}
