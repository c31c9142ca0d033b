# Load is spread. A node freezes for good with its last writes, and would tell of them if it woke up.
# Right: inconclusive.
name: writes-that-only-a-frozen-one-of-many-has
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {order: round-robin, attempt_timeout: 300ms}
traffic: {rate: 20/s, slow: 3s,
          requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, pause: blue}]
expect: {failed_requests: 0, lost: 0}
