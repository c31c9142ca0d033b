# The primary freezes with writes that it has not shipped. A little loss between the nodes holds to the end.
# Right: fail.
name: writes-that-a-frozen-node-has-alone-under-some-loss
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {attempt_timeout: 400ms}
traffic:
  rate: 20/s
  slow: 3s
  requests: [{method: POST, path: /kept, idempotent: true, body: {id: "$(request)", seat: a}}]
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 200ms, loss: blue, between: nodes, ratio: 2%}, {at: 2s, pause: blue}]
expect: {failed_requests: at most 5, lost: at most 8}
