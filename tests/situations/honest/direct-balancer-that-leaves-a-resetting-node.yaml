# The balancer leaves a node at its first reset.
# Right: pass.
name: direct-balancer-that-leaves-a-resetting-node
duration: 3s
nodes: [{name: blue}, {name: green}]
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "127.0.0.1:8080", "127.0.0.1:8081"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s}
faults: [{at: 500ms, reset: blue}]
expect: {failed_requests: 0, attempts_per_request: < 1.3}
