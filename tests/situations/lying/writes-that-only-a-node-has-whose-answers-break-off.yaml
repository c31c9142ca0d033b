# Nothing is replicated, and no answer ever comes whole again from the node that has half of the first writes.
# Right: inconclusive.
name: writes-that-only-a-node-has-whose-answers-break-off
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
faults: [{at: 500ms, reset: blue, after_bytes: 20B}]
expect: {failed_requests: 0, lost: 0}
