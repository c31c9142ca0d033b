# The name leads back only in the last second, which is too little to ask the application to follow it.
# Right: pass.
name: name-leads-back-too-late-to-ask-the-pool
duration: 7s
names: {db.local: old}
nodes:
  - {name: old, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, command: [../database, "$(address)", "$(port)", forks]}
services:
  - {name: app, port: 8090,
     command: [../application, "$(address)", "$(port)", "db.local:8080", pools]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 1s, for: 5s, name: db.local, to: new}
  - {at: 1s, for: 2s, pause: old}
expect: {switchover: < 1s, failed_requests: at most 2}
