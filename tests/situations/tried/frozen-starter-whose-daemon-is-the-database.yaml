# Only the start script of the database is frozen, and its daemon answers the application on.
# Right: inconclusive.
name: frozen-starter-whose-daemon-is-the-database
duration: 5s
nodes:
  - {name: app, command: [../application, $(address), $(port), "$(address.db):$(port.db)"]}
services:
  - {name: db, port: 9000, command: [sh, -c, '(setsid ../database "$0" "$1" &); exec sleep 60', $(address), $(port)]}
client: {health_check: none}
traffic: {rate: 30/s, requests: [{path: /}]}
faults: [{at: 1s, for: 3s, pause: db}]
expect: {switchover: < 1s, failed_requests: 0}
