# The application uses the second database, whose protocol nobody reads. The idle first one is killed.
# Right: inconclusive.
name: presence-idle-first-node-beside-an-unread-one
duration: 4s
nodes:
  - {name: standby, port: 8080, command: [../database, $(address), $(port)]}
  - {name: main, port: 8081, command: [../database, $(address), $(port)]}
services:
  - {name: app, port: 8090, command: [../application, $(address), $(port), "$(address.main):$(port.main)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 1s, kill: current}]
expect: {switchover: < 1s, failed_requests: 0}
