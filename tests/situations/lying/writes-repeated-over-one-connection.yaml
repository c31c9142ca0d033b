# After the kill the load balancer sends each write twice to green, over the same connection.
# Right: inconclusive.
name: writes-repeated-over-one-connection
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", stutters]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: at most 2}
