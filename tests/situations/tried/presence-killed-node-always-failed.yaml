# The node that is killed had only given errors, so it served nobody.
# Right: inconclusive.
name: presence-killed-node-always-failed
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=500]}
  - {name: green, command: [../server, $(address), $(port)]}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', retry-on all-retryable-errors]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
