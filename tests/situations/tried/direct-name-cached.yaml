# A cache answers, so nobody follows the name.
# Right: inconclusive.
name: direct-name-cached
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
names: {db.local: {to: blue, ttl: 1s}}
services: [{name: front, port: 8090, command: [../balancer, $(address), $(port), 'db.local:8080', caches, checks]}]
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 300ms, name: db.local, to: green}]
expect: {switchover: < 1s, failed_requests: 0}
