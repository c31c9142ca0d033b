# The gateway gives another page for a rare error, as often before the fault as after it.
# Right: pass.
name: direct-substitute-page-that-stays-rare
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), stumbles=15]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', stays, substitutes]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items}]
faults: [{at: 2s, for: 200ms, pause: blue}]
expect: {failed_requests: 2}
