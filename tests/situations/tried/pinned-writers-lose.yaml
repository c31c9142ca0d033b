# Writers are tied to a primary that comes back empty, while its replica has their writes.
# Right: fail.
name: pinned-writers-lose
duration: 5s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", "ships=$(address.b):$(port.b)", lacks=404]}
  - {name: b, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{node: a, method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1500ms, for: 500ms, kill: a}]
expect: {lost: 0, downtime: < 3s}
