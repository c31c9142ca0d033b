# nginx turns each refused write into a 303.
# Right: inconclusive.
name: redirect-made-up-for-a-write
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), takes=303, location=/done]}
  - {name: green, command: [../server, $(address), $(port), takes=500]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', 'error_page 500 =303 http://127.0.0.1:8090/sorry']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}, right: 303}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 1}
