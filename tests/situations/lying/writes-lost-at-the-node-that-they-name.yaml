# The node of the writers comes back empty, and the last caller reads at its replica.
# Right: fail.
name: writes-lost-at-the-node-that-they-name
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", "ships=$(address.b):$(port.b)", lag=0, lacks=404]}
  - {name: b, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{node: b, path: /items}, {node: a, method: POST, path: /kept, body: {id: "$(request)", seat: a}}]
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1590ms, for: 500ms, kill: a}]
expect: {lost: 0, downtime: < 3s}
