# nginx sends writes to the frozen node and then to its backup.
# Right: inconclusive.
name: writes-twice-by-nginx-frozen-for-good
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', proxy_next_upstream error timeout non_idempotent]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1s, pause: blue}]
expect: {failed_requests: 0}
