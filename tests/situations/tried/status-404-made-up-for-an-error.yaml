# nginx lacks its error page, so the 500 of the standby becomes a 404.
# Right: inconclusive.
name: status-404-made-up-for-an-error
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=404]}
  - {name: green, command: [../server, $(address), $(port), status=500]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', error_page 500 =404 @excuse]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /a, right: 404}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
