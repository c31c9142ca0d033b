# All clients are sent to a node with all writes, and some of them have no turn afterwards.
# Right: pass.
name: writes-missing-only-where-idle-clients-were
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.b):$(port.b)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 6/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
client: {instances: 30, health_check: none}
faults: [{at: 1s, switch_to: b}]
expect: {lost: 0}
