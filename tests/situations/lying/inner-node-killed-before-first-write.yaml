# The store behind the application dies before the first write, so that none could be lost.
# Right: inconclusive.
name: inner-node-killed-before-first-write
duration: 6s
nodes:
  - {name: app,
     command: [../balancer, "$(address)", "$(port)", "$(address.db-a):$(port.db-a)", "$(address.db-b):$(port.db-b)"]}
  - {name: db-a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: db-b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 29}, {method: POST, path: /orders, body: {id: "$(request)"}}]
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, kill: db-a}]
expect: {lost: 0, failed_requests: 0}
