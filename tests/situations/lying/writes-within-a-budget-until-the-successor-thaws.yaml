# The primary has lost one write, as it may. It drops many more once it hears of the frozen standby.
# Right: fail.
name: writes-within-a-budget-until-the-successor-thaws
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, yields=yes, keeps=most,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, partition: blue}, {at: 1s, pause: green}]
expect: {failed_requests: 0, lost: at most 2}
