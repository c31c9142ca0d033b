# Callers are spread. The leader has all writes but those that the other took when it was cut off, and says 500.
# Right: inconclusive.
name: writes-spread-of-which-the-leader-makes-an-error
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, yields=yes,
     yields_after=60, resigns=yes, "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=500]}
client: {order: round-robin}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
leader: {get: /role, field: leads, is: "1"}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, partition: blue}]
expect: {failed_requests: 0, lost: 0}
