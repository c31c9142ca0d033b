# The pool of a service stays at the old database, behind the relay of a slight delay.
# Right: inconclusive.
name: name-of-database-moves-service-stays-behind-the-relay
duration: 6s
nodes:
  - {name: a, port: 5432, command: [../twoport, $(address), "8008", $(port)]}
  - {name: b, port: 5432, command: [../twoport, $(address), "8008", $(port)]}
services: [{name: app, port: 8090, command: [../application, $(address), $(port), "db.local:5432", pools]}]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /, right: {has: question}}]}
names: {db.local: a}
faults: [{at: 0s, delay: all, by: 5ms}, {at: 2s, name: db.local, to: b}]
expect: {failed_requests: 0}
