# The name of a database moves, and the pool of a node stays at the old one, whose data port is its 'port'.
# Right: inconclusive.
name: name-of-database-moves-application-node-stays-at-its-port
duration: 5s
nodes:
  - {name: app, command: [../application, $(address), $(port), "db.local:5432", pools]}
  - {name: a, port: 5432, command: [../twoport, $(address), "8008", $(port)]}
  - {name: b, port: 5432, command: [../twoport, $(address), "8008", $(port)]}
names: {db.local: a}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: b}]
expect: {failed_requests: 0}
