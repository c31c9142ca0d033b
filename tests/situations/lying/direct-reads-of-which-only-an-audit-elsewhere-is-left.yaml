# The gateway never fails over, and only the audit that follows each read still reaches a node.
# Right: inconclusive.
name: direct-reads-of-which-only-an-audit-elsewhere-is-left
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', stays, files]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2}
