# The node dies amid exports, and callers get those of the standby, which are twice as long.
# Right: pass.
name: body-in-chunks-asked-for-anew-at-a-longer-standby
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port), whole=chunks]}
  - {name: green, command: [../server, $(address), $(port), whole=chunks, lines=20]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /export}]
faults: [{at: 1500ms, kill: blue}]
expect: {failed_requests: 2}
