# A client program moves to an empty node, and has only twelve writes to show it.
# Right: inconclusive.
name: writes-too-few-to-tell-a-move-from-shards
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {exec: [../../clients/echo]}
traffic: {rate: 3/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1100ms, switch_to: green}]
expect: {lost: 0, failed_requests: 0}
