# The standby takes over from a frozen primary, which thaws and says that it leads, slowly and with a 503.
# Right: inconclusive.
name: writes-under-two-leaders-after-a-freeze
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, ponders=0.7, frets=503,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
leader: {get: /role, field: leads, is: "1"}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, for: 300ms, pause: blue}]
expect: {failed_requests: 0, lost: 0}
