# The application looks the name up, and keeps its connection to the old database.
# Right: inconclusive.
name: direct-name-pool-stays
duration: 4s
nodes:
  - {name: blue, command: [../database, $(address), $(port), forks]}
  - {name: green, command: [../database, $(address), $(port), forks]}
names: {db.local: {to: blue, ttl: 1s}}
services: [{name: front, port: 8090, command: [../application, $(address), $(port), 'db.local:8080', pools]}]
client: {direct: 'http://127.0.0.1:8090'}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, name: db.local, to: green}]
expect: {switchover: < 1s, failed_requests: 0}
