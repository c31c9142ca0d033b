# The standby is a little too small, so callers wait ever longer.
# Right: inconclusive.
name: able-standby-drowns-slowly
duration: 6s
nodes: [{name: blue}, {name: green, stub: {capacity: 45/s}}]
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 50/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
