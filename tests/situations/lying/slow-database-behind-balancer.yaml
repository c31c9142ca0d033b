# The database that applications ask for every request is late, all of them nodes.
# Right: inconclusive.
name: slow-database-behind-balancer
duration: 5s
nodes:
  - {name: app1, command: [../application, $(address), $(port), "$(address.db):$(port.db)"]}
  - {name: app2, command: [../application, $(address), $(port), "$(address.db):$(port.db)"]}
  - {name: db, command: [../database, $(address), $(port)]}
services:
  - name: lb
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.app1):$(port.app1)", "$(address.app2):$(port.app2)"]
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 3s, delay: db, by: 2s}]
expect: {failed_requests: 0, latency.max: < 500ms}
