# The standby fails every other request. The load balancer covers that, as it answers most callers by itself.
# Right: inconclusive.
name: direct-errors-that-hide-among-hits-of-a-cache
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", stumbles=2]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", waits, flits, glosses]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
