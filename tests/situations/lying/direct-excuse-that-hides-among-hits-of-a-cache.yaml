# The load balancer keeps its own excuse for 2 s, as it does each answer.
# Right: inconclusive.
name: direct-excuse-that-hides-among-hits-of-a-cache
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body=[1, 2, 3]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body=[1, 2, 3]']}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", recaches, regrets]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1525ms, kill: blue}]
expect: {failed_requests: 0}
