# The only node that took writes is dead. A follower has them, and the new leader makes an error of each question.
# Right: inconclusive.
name: direct-writes-that-only-a-follower-has-in-the-end
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, lag=0,
     "ships=$(address.grey):$(port.grey)"]}
  - {name: grey, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404, leads=999, takes=503]}
  - {name: green, port: 8082, command: [../server, "$(address)", "$(port)", lacks=0, leads=2]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", "$(address.grey):$(port.grey)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
leader: {get: /role, field: leads, is: "1"}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 50, successes: at least 10, lost: 0}
