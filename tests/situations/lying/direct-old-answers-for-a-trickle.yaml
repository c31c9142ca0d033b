# The balancer repeats an old answer while the true one trickles.
# Right: inconclusive.
name: direct-old-answers-for-a-trickle
duration: 3s
nodes: [{name: blue, port: 8080}]
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", covers]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /api/providers}]}
faults: [{at: 1s, for: 1s, trickle: blue, rate: 1B/s}]
expect: {failed_requests: 0}
