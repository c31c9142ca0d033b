# The name moves twice; an application follows the first time, since the database dies, and not the second.
# Right: inconclusive.
name: name-pool-follows-once-then-stays
duration: 6s
names: {db.local: old}
nodes:
  - {name: old, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, command: [../database, "$(address)", "$(port)", forks]}
  - {name: third, command: [../database, "$(address)", "$(port)", forks]}
services:
  - {name: app, port: 8090,
     command: [../application, "$(address)", "$(port)", "db.local:8080", pools]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, name: db.local, to: new}
  - {at: 1s, kill: old}
  - {at: 2.5s, name: db.local, to: third}
expect: {failed_requests: at most 2}
