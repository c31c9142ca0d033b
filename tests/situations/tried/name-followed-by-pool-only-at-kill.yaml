# An application leaves the old database only when that is killed, three seconds after the name moved.
# Right: inconclusive.
name: name-followed-by-pool-only-at-kill
duration: 7s
names: {db.local: old}
nodes:
  - {name: old, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, command: [../database, "$(address)", "$(port)", forks]}
services:
  - {name: app, port: 8090,
     command: [../application, "$(address)", "$(port)", "db.local:8080", pools]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, name: db.local, to: new, expect: {switchover: < 1s}}
  - {at: 4.5s, kill: old}
expect: {failed_requests: at most 2}
