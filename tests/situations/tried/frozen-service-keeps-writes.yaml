# A database that is a service freezes for good, with writes that it has not shipped; verify must not thaw it.
# Right: fail.
name: frozen-service-keeps-writes
seed: 1
duration: 6s
nodes: [{name: app, command: [../balancer, "$(address)", "$(port)", "127.0.0.1:21011", "127.0.0.1:21012"]}]
services:
  - {name: p, port: 21011, command: [../server, "$(address)", "$(port)", "ships=127.0.0.1:21012"]}
  - {name: s, port: 21012, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, requests: [{method: POST, path: /o, idempotent: true, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 2s, pause: p}]
expect: {lost: 0, downtime: < 2s}
