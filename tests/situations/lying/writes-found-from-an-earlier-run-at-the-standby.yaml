# Only the standby tells what is kept. It holds the writes of an earlier run, and the first node forgets its own.
# Right: inconclusive.
name: writes-found-from-an-earlier-run-at-the-standby
warmup: 500ms
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", keeps=no, lacks=503]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", keeps=no, lacks=503]}
  - {name: c, port: 8082, command: [../server, "$(address)", "$(port)", keeps=no, lacks=503]}
  - {name: d, port: 8083, command: [../server, "$(address)", "$(port)", keeps=no, lacks=503]}
  - {name: green, port: 8084, command: [../server, "$(address)", "$(port)", keeps=no, inherits=70]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, kill: blue}]
expect: {lost: 0, failed_requests: at most 5}
