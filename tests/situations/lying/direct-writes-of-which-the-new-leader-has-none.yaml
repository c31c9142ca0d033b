# No write ever reaches the standby, which leads in the end. The load balancer stays with the deposed primary.
# Right: inconclusive.
name: direct-writes-of-which-the-new-leader-has-none
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, yields=yes,
     yields_after=60, resigns=yes, "ships=$(address.green):1"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
leader: {get: /role, field: leads, is: "1"}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, partition: blue}]
expect: {failed_requests: 0, lost: 0}
