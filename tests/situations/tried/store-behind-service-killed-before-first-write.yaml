# The store behind a service dies before the first write, so that none could be lost.
# Right: inconclusive.
name: store-behind-service-killed-before-first-write
duration: 6s
nodes:
  - {name: db-a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: db-b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
services:
  - {name: app, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.db-a):$(port.db-a)", "$(address.db-b):$(port.db-b)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 29}, {method: POST, path: /orders, body: {id: "$(request)"}}]
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, kill: db-a}]
expect: {lost: 0, failed_requests: 0}
