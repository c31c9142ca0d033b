# The primary is cut off for good and lacks the later writes, and some clients have not yet noticed.
# Right: pass.
name: writes-missing-only-at-a-cut-node-that-idle-clients-prefer
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.b):$(port.b)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 6/s, slow: 3s, requests: [{method: POST, path: /kept, idempotent: true,
  body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
client: {instances: 30, health_check: none}
faults: [{at: 1s, reset: a}]
expect: {lost: 0}
