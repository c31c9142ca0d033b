# The name of the database moves, and the application node that callers ask stays with the old one for good.
# Right: inconclusive.
name: name-of-database-moves-application-node-stays
duration: 5s
names: {db.local: old}
nodes:
  - {name: app, command: [../application, "$(address)", "$(port)", "db.local:8080", pools]}
  - {name: old, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, command: [../database, "$(address)", "$(port)", forks]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: new}]
expect: {failed_requests: 0, downtime: < 1s}
