# Load is spread, and both servers forget what they have acknowledged.
# Right: fail.
name: writes-that-every-node-lacks
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", keeps=no, lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", keeps=no, lacks=404]}
client: {order: round-robin}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
verify: {get: "/kept/$(request)", field: id}
faults: [{at: 1s, for: 200ms, pause: blue}]
expect: {lost: 0}
