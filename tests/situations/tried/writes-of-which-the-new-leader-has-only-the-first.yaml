# The new leader has only the first writes, and makes a 500 of all others, also of the last.
# Right: inconclusive.
name: writes-of-which-the-new-leader-has-only-the-first
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, yields=yes,
     yields_after=60, resigns=yes, "ships=$(address.green):1"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=500, inherits=2]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
leader: {get: /role, field: leads, is: "1"}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, partition: blue}]
expect: {failed_requests: 0, lost: 0}
