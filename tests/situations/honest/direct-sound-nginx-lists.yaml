# All callers get their lists of any length through nginx, from whichever node lives.
# Right: pass.
name: direct-sound-nginx-lists
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), buffers=yes, 'body={some}']}
  - {name: green, command: [../server, $(address), $(port), 'body={some}']}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1025ms, for: 2s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
