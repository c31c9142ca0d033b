# The leader is cut off from callers for good. They stay with the first node, and both have all writes.
# Right: pass.
name: writes-beside-a-leader-that-callers-cannot-reach
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, leads=1000,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
leader: {get: /role, field: leads, is: "1"}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, for: 1s, delay: blue, by: 200ms}, {at: 2500ms, cut_off: green}]
expect: {failed_requests: 0, lost: 0}
