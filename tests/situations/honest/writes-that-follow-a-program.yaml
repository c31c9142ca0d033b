# A client program moves to a node that gets each earlier write, too.
# Right: pass.
name: writes-that-follow-a-program
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {exec: [../../clients/echo]}
traffic: {rate: 30/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, switch_to: green}]
expect: {lost: 0, failed_requests: 0}
