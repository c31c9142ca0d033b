# Nobody asks for the name that vanishes.
# Right: inconclusive.
name: direct-name-nowhere-unused
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
names: {db.local: {to: blue, ttl: 1s}}
requires: [haproxy]
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, name: db.local, to: nowhere}]
expect: {switchover: < 1s, failed_requests: 0}
