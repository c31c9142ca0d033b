# The primary takes writes while it is cut off for good, and drops them when it reaches the standby again.
# Right: fail.
name: writes-of-a-leader-that-is-cut-off
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, yields=yes,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, partition: blue}]
expect: {failed_requests: 0, lost: 0}
