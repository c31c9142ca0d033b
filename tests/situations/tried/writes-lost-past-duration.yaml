# An operation outlasts the duration, and only then makes the node forget writes.
# Right: fail.
name: writes-lost-past-duration
duration: 2s
nodes:
  - {name: a, port: 28901, command: [../server, "$(address)", "$(port)", lapses=0.5]}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults:
  - at: 1s
    run: [curl, -s, "http://127.0.0.1:28901/long?for=2", "http://127.0.0.1:28901/reload"]
    inside: true
    settle: 1s
expect: {lost: 0, failed_requests: 0}
