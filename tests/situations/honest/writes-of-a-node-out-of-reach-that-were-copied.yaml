# No caller reaches a node any more, and the other one has all its writes.
# Right: pass.
name: writes-of-a-node-out-of-reach-that-were-copied
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {order: round-robin}
traffic:
  rate: 20/s
  slow: 3s
  requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)", seat: a}}]
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, reset: blue}]
expect: {failed_requests: 0, lost: 0}
