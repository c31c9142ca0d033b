# A database serves each connection by a process in a session of its own. All are frozen, and all go on.
# Right: pass.
name: able-again-in-sessions-of-their-own
duration: 5s
nodes:
  - {name: app, port: 8080, command: [../application, "$(address)", "$(port)", "$(address.db):$(port.db)", pools]}
services:
  - {name: db, port: 8095, command: [../database, "$(address)", "$(port)", forks]}
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /seats}]}
faults:
  - {at: 1s, for: 1s, pause: db}
expect: {downtime: < 3s, latency.max: at least 200ms}
