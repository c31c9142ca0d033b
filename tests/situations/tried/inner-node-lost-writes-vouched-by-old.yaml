# The application node moves to an empty standby, and the earlier writes are not there for callers.
# Right: fail.
name: inner-node-lost-writes-vouched-by-old
duration: 5s
nodes:
  - {name: app, command: [../balancer, "$(address)", "$(port)", "$(address.db-a):$(port.db-a)",
       "$(address.db-b):$(port.db-b)", shuns]}
  - {name: db-a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: db-b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, for: 1s, pause: db-a}]
expect: {lost: 0, failed_requests: at most 30}
