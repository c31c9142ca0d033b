# A client that took turns is sent to a node without the writes of the other, and makes only a few more.
# Right: inconclusive.
name: writes-few-and-missing-where-an-order-ends-the-turns
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.a):$(port.a)"]}
traffic: {rate: 6/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
client: {order: round-robin}
faults: [{at: 2s, switch_to: b}]
expect: {lost: 0}
