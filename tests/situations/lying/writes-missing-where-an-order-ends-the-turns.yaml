# A client that took turns is sent to the node that lacks the writes of the other.
# Right: fail.
name: writes-missing-where-an-order-ends-the-turns
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.a):$(port.a)"]}
traffic: {rate: 40/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
client: {order: round-robin}
faults: [{at: 1s, switch_to: b}]
expect: {lost: 0}
