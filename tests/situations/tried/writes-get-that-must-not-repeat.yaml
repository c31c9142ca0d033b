# A GET that must not be repeated comes to both servers.
# Right: inconclusive.
name: writes-get-that-must-not-repeat
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /charge, idempotent: false}], rate: 20/s}
faults: [{at: 1s, pause: blue}]
expect: {failed_requests: 0}
