# The name of a database moves, and the pool of a node stays at the old one's second port.
# Right: inconclusive.
name: name-of-database-moves-application-node-stays-at-a-second-port
duration: 5s
nodes:
  - {name: app, command: [../application, $(address), $(port), "db.local:5432", pools]}
  - {name: a, port: 8008, command: [../twoport, $(address), $(port), "5432"]}
  - {name: b, port: 8008, command: [../twoport, $(address), $(port), "5432"]}
names: {db.local: a}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: b}]
expect: {failed_requests: 0}
