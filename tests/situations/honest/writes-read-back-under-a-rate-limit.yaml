# The only server keeps each write, and answers twenty questions a second.
# Right: pass.
name: writes-read-back-under-a-rate-limit
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, allows=20]}
traffic: {rate: 20/s, slow: 3s,
          requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
expect: {failed_requests: 0, lost: 0}
