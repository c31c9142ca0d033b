# The standby keeps nothing, and gets only searches by POST.
# Right: inconclusive.
name: writes-since-the-fault-that-verify-leaves-out
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404, keeps=no]}
traffic:
  rate: [100/s, {at: 1s, rate: 5/s}]
  requests:
    - {method: POST, path: /kept, body: {id: "$(request)", seat: a}}
    - {method: POST, path: /search, weight: 60, idempotent: true, body: {id: search, seat: a}}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1800ms, for: 1200ms, pause: blue}]
expect: {lost: 0, failed_requests: at most 9}
