# Writes follow the name too late.
# Right: inconclusive.
name: direct-name-writes-lag
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
names: {db.local: {to: blue, ttl: 1s}}
services: [{name: front, port: 8090, command: [../balancer, $(address), $(port), 'db.local:8080', lags]}]
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}, {method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 300ms, name: db.local, to: green}]
expect: {switchover: < 1s, failed_requests: 0}
