# Green says 500 to everybody, and the load balancer gives the last answer of blue once more.
# Right: inconclusive.
name: direct-covers-a-standby-that-fails
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=500]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", glosses]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
