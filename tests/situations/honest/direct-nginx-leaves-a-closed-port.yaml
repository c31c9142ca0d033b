# The node closes its port before it ends, and nginx takes callers to the backup.
# Right: pass.
name: direct-nginx-leaves-a-closed-port
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), closes=1]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1020ms, terminate: blue}]
expect: {failed_requests: at most 3} # Who waits to be accepted as the port closes is reset.
