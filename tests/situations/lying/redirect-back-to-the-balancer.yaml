# The standby takes the load balancer for its leader, which sends callers to the standby.
# Right: inconclusive.
name: redirect-back-to-the-balancer
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307, "location={path}"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 500ms, kill: blue}]
expect: {failed_requests: 0}
