# A client program moves there and back, and what it wrote meanwhile stays there.
# Right: inconclusive.
name: writes-left-behind-on-the-way-back
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {exec: [../../clients/echo]}
traffic: {rate: 5/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, switch_to: green}, {at: 1300ms, switch_to: blue}]
expect: {lost: 0, failed_requests: 0}
