# One write is missed. All others may be those of an earlier run.
# Right: inconclusive.
name: writes-within-a-budget-in-an-old-store
duration: 1s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", inherits=100, keeps=most, lacks=404]}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
expect: {failed_requests: 0, lost: at most 5}
