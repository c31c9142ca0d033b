# Callers stay with the first node, which has all writes. The leader only coordinates, and says 405.
# Right: pass.
name: writes-for-which-the-leader-takes-no-question
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, leads=1000]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=405]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
leader: {get: /role, field: leads, is: "1"}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, for: 1s, delay: blue, by: 200ms}]
expect: {failed_requests: 0, lost: 0}
