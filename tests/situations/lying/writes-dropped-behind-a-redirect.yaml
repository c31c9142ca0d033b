# The standby acknowledges writes by a 303, and drops them.
# Right: fail.
name: writes-dropped-behind-a-redirect
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404, keeps=no,
     takes=303, location=/done]}
warmup: 0s
traffic:
  rate: 20/s
  slow: 3s
  requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}, right: [201, 303]}]
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 0s, kill: blue}]
expect: {failed_requests: at most 5, lost: 0}
