# No write ever reaches the new leader, which makes a 500 of each question for one.
# Right: inconclusive.
name: writes-that-are-all-errors-at-the-new-leader
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, yields=yes,
     yields_after=60, resigns=yes, "ships=$(address.green):1"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=500]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
leader: {get: /role, field: leads, is: "1"}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, partition: blue}]
expect: {failed_requests: 0, lost: 0}
