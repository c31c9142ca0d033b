# The one connection of the callers is at the other node.
# Right: inconclusive.
name: direct-tcp-mode-other-node
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', mode tcp, balance first]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, kill: green}]
expect: {switchover: < 1s, failed_requests: 0}
