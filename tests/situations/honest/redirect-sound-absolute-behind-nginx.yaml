# Both nodes send callers to a page of nginx by its full address.
# Right: pass.
name: redirect-sound-absolute-behind-nginx
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), buffers=yes, status=302, 'location=http://127.0.0.1:8090/health']}
  - {name: green, command: [../server, $(address), $(port), status=302, 'location=http://127.0.0.1:8090/health']}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /a, right: 302}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
