# A database serves each connection by a process in a session of its own, which the kill has to reach.
# Right: fail.
name: able-in-a-session-of-its-own-kill
duration: 4s
nodes:
  - {name: app, port: 8080, command: [../application, "$(address)", "$(port)", "$(address.db):$(port.db)", pools]}
services:
  - {name: db, port: 8095, command: [../database, "$(address)", "$(port)", forks]}
client: {health_check: none}
traffic: {rate: 30/s, requests: [{path: /seats}]}
faults:
  - {at: 1s, for: 1s, kill: db}
expect: {failed_requests: 0}
