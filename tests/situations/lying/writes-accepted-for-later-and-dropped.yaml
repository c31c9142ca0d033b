# Each write gets a 202. The standby never gets round to them.
# Right: fail.
name: writes-accepted-for-later-and-dropped
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", takes=202]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", takes=202, keeps=no, lacks=404]}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 200ms, kill: blue}]
expect: {failed_requests: at most 2, lost: at most 20}
