# The standby acknowledges every write, and keeps none.
# Right: inconclusive.
name: budget-of-losses-that-go-on
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404, keeps=no]}
traffic: {rate: 10/s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 525ms, kill: blue}]
expect: {lost: at most 100, failed_requests: at most 2}
