# A client program with twelve writes moves to a node that has the earlier ones.
# Right: pass.
name: writes-few-that-follow-a-program
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {exec: [../../clients/echo]}
traffic: {rate: 3/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1100ms, switch_to: green}]
expect: {lost: 0, failed_requests: 0}
