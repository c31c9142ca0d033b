# The primary takes writes while it is cut off, and keeps them whatever becomes of the frozen standby.
# Right: pass.
name: writes-of-a-leader-that-keeps-them-beside-a-frozen-standby
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, partition: blue}, {at: 1s, pause: green}]
expect: {failed_requests: 0, lost: 0}
