# The name of the database moves, and the application node that callers ask follows it.
# Right: pass.
name: name-of-database-moves-application-node-follows
duration: 4s
names: {db.local: old}
nodes:
  - {name: app, command: [../application, "$(address)", "$(port)", "db.local:8080"]}
  - {name: old, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, command: [../database, "$(address)", "$(port)", forks]}
client: {profile: resilient}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: new}]
expect: {failed_requests: 0}
