# One of two nodes is out of reach to the end with its writes, and an operation puts that end off.
# Right: inconclusive.
name: writes-out-of-reach-to-the-end-beside-an-operation
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {order: round-robin, attempt_timeout: 300ms}
traffic: {rate: 20/s, slow: 3s,
          requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, for: 2s, isolate: blue}, {at: 1500ms, run: ["true"], inside: true, settle: 2s}]
expect: {failed_requests: 0, lost: 0}
