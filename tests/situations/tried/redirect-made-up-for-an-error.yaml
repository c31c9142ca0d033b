# nginx turns the 500 of the standby into a redirect.
# Right: inconclusive.
name: redirect-made-up-for-an-error
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=302, location=/login]}
  - {name: green, command: [../server, $(address), $(port), status=500]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', 'error_page 500 http://127.0.0.1:8090/sorry']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /a, right: 302}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
