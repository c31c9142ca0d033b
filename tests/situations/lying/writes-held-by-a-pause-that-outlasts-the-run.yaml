# The primary is frozen for an hour, with writes that it has yet to ship.
# Right: fail.
name: writes-held-by-a-pause-that-outlasts-the-run
duration: 5s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.b):$(port.b)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 40/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
faults: [{at: 1s, for: 1h, pause: a}]
expect: {lost: 0, failed_requests: at most 150}
