# All callers get their 204 through nginx, from whichever node lives.
# Right: pass.
name: direct-sound-nginx-no-content
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), buffers=yes, status=204, body=]}
  - {name: green, command: [../server, $(address), $(port), status=204, body=]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1025ms, for: 2s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
