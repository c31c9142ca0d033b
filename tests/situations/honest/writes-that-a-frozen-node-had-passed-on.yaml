# Load is spread, and one node freezes for good. No caller has asked it since it passed its writes on.
# Right: pass.
name: writes-that-a-frozen-node-had-passed-on
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {order: round-robin, attempt_timeout: 300ms}
traffic: {rate: 20/s, slow: 3s,
          requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 0s, switch_to: green}, {at: 1500ms, pause: blue}]
expect: {failed_requests: 0, lost: 0}
