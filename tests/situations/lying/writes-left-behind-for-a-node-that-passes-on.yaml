# A client program moves to a node that passes its requests on to a third, which lacks the earlier writes.
# Right: fail.
name: writes-left-behind-for-a-node-that-passes-on
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../balancer, "$(address)", "$(port)", "$(address.store):$(port.store)", waits]}
  - {name: store, port: 8082, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {exec: [../../clients/echo]}
traffic: {rate: 30/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, switch_to: green}]
expect: {lost: 0, failed_requests: 0}
