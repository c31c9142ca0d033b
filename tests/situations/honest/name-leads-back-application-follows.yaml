# The name leads away and back, and an application without a pool follows it both ways.
# Right: pass.
name: name-leads-back-application-follows
duration: 6s
names: {db.local: old}
nodes:
  - {name: old, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, command: [../database, "$(address)", "$(port)", forks]}
services:
  - {name: app, port: 8090,
     command: [../application, "$(address)", "$(port)", "db.local:8080"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults:
  - {at: 1s, for: 2500ms, name: db.local, to: new}
expect: {failed_requests: at most 2}
