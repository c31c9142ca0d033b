# nginx answers HEAD by itself for a broken standby.
# Right: inconclusive.
name: direct-head-excused
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), status=500]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', error_page 500 = @excuse]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{method: HEAD, path: /a}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
