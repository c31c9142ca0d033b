# The standby gets no write of the primary, but holds those of an earlier run. The load balancer hides it at first.
# Right: inconclusive.
name: direct-writes-found-from-an-earlier-run-at-the-standby
warmup: 500ms
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404, inherits=70]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, kill: blue}]
expect: {lost: 0, failed_requests: at most 5}
