# The balancer takes turns, and two of three nodes answer writes and questions with a 307 to the leader.
# Right: pass.
name: writes-found-behind-followers-that-name-the-leader
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=307, keeps=no,
     takes=307, "location=http://127.0.0.1:8080{path}"]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)", lacks=307, keeps=no,
     takes=307, "location=http://127.0.0.1:8080{path}"]}
services:
  - {name: front, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "127.0.0.1:8080", "127.0.0.1:8081", "127.0.0.1:8082", spreads]}
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic:
  rate: 60/s
  slow: 3s
  requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}, right: [201, 307]}]
verify: {get: "/kept/$(request)", field: seat}
expect: {failed_requests: 0, lost: 0}
