# A stall is over before the timeout of the balancer, which repeats an old answer for those that it had cut.
# Right: inconclusive.
name: direct-old-answers-after-a-short-stall
duration: 3s
nodes: [{name: blue, port: 8080}]
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", covers]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /api/providers}]}
faults: [{at: 1s, for: 400ms, stall: blue}]
expect: {failed_requests: 0}
