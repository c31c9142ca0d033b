# A client program shares its writes out among two nodes, and each keeps its own.
# Right: pass.
name: writes-that-a-program-shares-out
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {exec: [../../clients/echo, --bad=gives-up-one]}
traffic: {rate: 30/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
expect: {lost: 0, failed_requests: 0}
