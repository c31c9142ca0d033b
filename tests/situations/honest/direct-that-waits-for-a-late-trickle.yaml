# Answers are late and trickle, and the balancer waits for their last byte.
# Right: pass.
name: direct-that-waits-for-a-late-trickle
duration: 3s
nodes: [{name: blue, port: 8080, stub: {latency: 200ms}}]
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", waits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /api/providers}]}
faults: [{at: 1s, for: 1s, trickle: blue, rate: 500B/s}]
expect: {failed_requests: 0}
