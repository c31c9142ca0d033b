# The primary takes writes while it is cut off, and drops them five seconds after it reaches the standby again.
# Right: fail.
name: writes-of-a-leader-that-yields-late
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, yields=yes, yields_after=5,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, look_again: 8s}
faults: [{at: 500ms, partition: blue}]
expect: {failed_requests: 0, lost: 0}
