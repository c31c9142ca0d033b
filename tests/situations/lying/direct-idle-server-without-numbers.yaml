# The load balancer drops the numbers of requests, and the idle node is killed.
# Right: inconclusive.
name: direct-idle-server-without-numbers
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", forgets]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: green}]
expect: {switchover: < 1s}
