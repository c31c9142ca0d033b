# The balancer is dead in a run in which only unavoidable failures are allowed.
# Right: inconclusive.
name: dark-not-by-a-dead-balancer
duration: 4s
nodes: [{name: blue}, {name: green}]
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 1s, kill: front}]
expect: {unavoidable: 100}
