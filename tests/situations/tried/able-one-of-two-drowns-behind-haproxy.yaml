# One of the two servers behind HAProxy has an ever longer queue.
# Right: inconclusive.
name: able-one-of-two-drowns-behind-haproxy
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), tires=0.005]}
  - {name: red, command: [../server, $(address), $(port)]}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {requests: [{path: /items}], rate: 30/s}
faults: [{at: 1s, kill: red}]
expect: {failed_requests: 0}
