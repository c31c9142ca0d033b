# The load balancer has a file of its own, and also takes the writes, which may be repeated, itself.
# Right: inconclusive.
name: writes-swallowed-beside-a-file-of-the-balancer
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", serves, swallows]}
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 40/s
  requests:
    - {method: POST, path: /kept, body: {id: "$(request)"}, idempotent: true}
    - {path: /items}
    - {path: /icon}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2, switchover: < 1s}
