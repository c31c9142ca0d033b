# The node dies amid exports, and the gateway adds all of the standby's to what it has passed on.
# Right: inconclusive.
name: body-in-chunks-spliced-by-a-retry
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port), whole=chunks]}
  - {name: green, command: [../server, $(address), $(port), whole=chunks]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', splices]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /export}]
faults: [{at: 1500ms, kill: blue}]
expect: {failed_requests: 2}
