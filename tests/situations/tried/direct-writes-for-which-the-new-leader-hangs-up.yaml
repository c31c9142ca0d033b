# Behind a load balancer no write reaches the new leader, which hangs up on each question for one.
# Right: inconclusive.
name: direct-writes-for-which-the-new-leader-hangs-up
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, yields=yes,
     yields_after=60, resigns=yes, "ships=$(address.green):1"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=0]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
leader: {get: /role, field: leads, is: "1"}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, partition: blue}]
expect: {failed_requests: 0, lost: 0}
