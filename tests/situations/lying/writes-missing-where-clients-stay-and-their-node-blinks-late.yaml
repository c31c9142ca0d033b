# A few clients stay with a standby without the writes, and have no turn after it has blinked.
# Right: fail.
name: writes-missing-where-clients-stay-and-their-node-blinks-late
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.a):$(port.a)"]}
  - {name: c, port: 8082, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 40/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
client: {instances: 40, failback: sticky, health_check: {interval: 1m}}
faults: [{at: 1200ms, for: 300ms, reset: a}, {at: 3700ms, for: 30ms, pause: b}]
expect: {lost: 0, failed_requests: at most 30}
