# Writers and readers each name a node, and both have all writes after a brief freeze.
# Right: pass.
name: writes-kept-at-the-nodes-that-entries-name
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", "ships=$(address.b):$(port.b)", lag=0, lacks=404]}
  - {name: b, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{node: a, method: POST, path: /kept, body: {id: "$(request)", seat: a}}, {node: b, path: /items}]
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1590ms, for: 200ms, pause: a}]
expect: {lost: 0, downtime: < 3s}
