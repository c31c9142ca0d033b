# The name of a database moves, and the pool stays at the old one, whose data port is not its 'port'.
# Right: inconclusive.
name: name-of-database-moves-pool-stays-at-a-second-port
duration: 5s
nodes:
  - {name: a, port: 8008, command: [../twoport, $(address), $(port), "5432"]}
  - {name: b, port: 8008, command: [../twoport, $(address), $(port), "5432"]}
names: {db.local: a}
services: [{name: app, port: 8090, command: [../application, $(address), $(port), "db.local:5432", pools]}]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /, right: {has: question}}]}
faults: [{at: 1s, name: db.local, to: b}]
expect: {failed_requests: 0}
