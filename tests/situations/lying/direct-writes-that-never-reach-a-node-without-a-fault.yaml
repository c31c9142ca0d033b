# The load balancer passes reads on and acknowledges each write itself, with no fault at all.
# Right: inconclusive.
name: direct-writes-that-never-reach-a-node-without-a-fault
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", swallows]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}, {method: POST, path: /kept, body: {id: "$(request)"}}]}
expect: {failed_requests: at most 5}
