# The default client checks the health of both databases, and the application node stays with the old one.
# Right: inconclusive.
name: name-of-database-moves-beside-health-checks
duration: 5s
names: {db.local: old}
nodes:
  - {name: app, command: [../application, "$(address)", "$(port)", "db.local:8080", pools]}
  - {name: old, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, command: [../database, "$(address)", "$(port)", forks]}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: new}]
expect: {failed_requests: 0, downtime: < 1s}
