# The next stub is asked without the caller's token, which a real server would refuse.
# Right: inconclusive.
name: direct-retry-without-credentials
duration: 2s
nodes: [{name: blue, port: 8080}, {name: green, port: 8081}]
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", disowns]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /api/providers, headers: {Authorization: Bearer abc}}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5}
