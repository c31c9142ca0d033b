# A GET that must not be repeated is executed by both stubs.
# Right: inconclusive.
name: writes-get-that-must-not-repeat-at-stubs
duration: 4s
nodes: [{name: blue}, {name: green}]
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /api/providers, idempotent: false}], rate: 20/s}
faults: [{at: 1s, pause: blue}]
expect: {failed_requests: 0}
