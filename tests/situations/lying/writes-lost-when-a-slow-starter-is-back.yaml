# The primary is back, and empties its replica, only when `settle` would be over.
# Right: fail.
name: writes-lost-when-a-slow-starter-is-back
duration: 2s
nodes:
  - {name: a, env: {STARTED: $(dir)/started},
     command: [../server, $(address), $(port), "ships=$(address.b):$(port.b)", lag=0, restarts=3, lacks=404]}
  - {name: b, command: [../server, $(address), $(port), lacks=404]}
traffic: {rate: 10/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: /kept/$(request), field: seat, settle: 200ms}
faults: [{at: 590ms, for: 500ms, kill: a}]
expect: {lost: 0, failed_requests: 2}
