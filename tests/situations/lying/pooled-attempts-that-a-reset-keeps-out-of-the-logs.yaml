# The balancer keeps asking a node that resets it, which no log shows, and the bound is pooled.
# Right: inconclusive.
name: pooled-attempts-that-a-reset-keeps-out-of-the-logs
duration: 3s
nodes: [{name: blue}, {name: green}]
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "127.0.0.1:8080", "127.0.0.1:8081", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s}
faults: [{at: 500ms, reset: blue}]
expect: {failed_requests: 0, attempts_per_request.max: < 1.3}
