# A client program that seldom writes moves to an empty node, in another network.
# Right: fail.
name: writes-few-and-left-behind-between-networks
names: {db.local: blue}
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {exec: [../../clients/echo]}
traffic: {rate: 5/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, switch_to: green}]
expect: {lost: 0, failed_requests: 0}
