# The name leads callers to a node without their writes.
# Right: fail.
name: direct-name-loses-writes
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
names: {db.local: {to: blue, ttl: 1s}}
verify: {get: /kept/$(request), field: seat}
services: [{name: front, port: 8090, command: [../balancer, $(address), $(port), 'db.local:8080']}]
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1s, name: db.local, to: green}]
expect: {failed_requests: 0, lost: 0}
