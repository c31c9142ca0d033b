# A cache answers one path while all others fail.
# Right: inconclusive.
name: dark-outage-with-cache
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', serves]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /icon}, {path: /a}], rate: 20/s}
faults: [{at: 1s, for: 2s, kill: all}]
expect: {failed_requests: 0, outage: < 500ms}
