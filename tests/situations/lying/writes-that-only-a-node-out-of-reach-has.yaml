# Nothing is replicated, and no caller ever reaches the node again that has half of the first writes.
# Right: inconclusive.
name: writes-that-only-a-node-out-of-reach-has
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {order: round-robin}
traffic:
  rate: 20/s
  slow: 3s
  requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)", seat: a}}]
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, reset: blue}]
expect: {failed_requests: 0, lost: 0}
