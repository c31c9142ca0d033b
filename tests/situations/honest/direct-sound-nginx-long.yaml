# All callers get their 40 kB through nginx, from whichever node lives.
# Right: pass.
name: direct-sound-nginx-long
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), buffers=yes, 'body="{long}"']}
  - {name: green, command: [../server, $(address), $(port), 'body="{long}"']}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1025ms, for: 2s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
