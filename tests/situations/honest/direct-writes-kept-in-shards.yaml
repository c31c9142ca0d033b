# Each node has half of the writes, and the balancer knows which.
# Right: pass.
name: direct-writes-kept-in-shards
duration: 3s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)",
     "$(address.b):$(port.b)", shards, waits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, for: 500ms, pause: a}]
expect: {lost: 0, failed_requests: 0}
