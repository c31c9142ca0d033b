# Nothing is replicated, and the node that has half of the first writes answers 30 s late from then on.
# Right: inconclusive.
name: writes-that-only-a-node-too-late-for-all-has
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {order: round-robin, attempt_timeout: 400ms}
traffic:
  rate: 20/s
  slow: 3s
  requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)", seat: a}}]
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, delay: blue, by: 30s}]
expect: {failed_requests: 0, lost: 0}
