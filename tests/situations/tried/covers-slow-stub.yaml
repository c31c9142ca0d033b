# A balancer repeats its last answer while `slow` holds back those of its stub.
# Right: inconclusive.
name: covers-slow-stub
duration: 5s
nodes: [{name: a}, {name: b}]
services:
  - name: lb
    port: 22090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", covers]
client: {direct: "http://127.0.0.1:22090"}
traffic: {slow: 2s, rate: 20/s, requests: [{path: /api/providers}]}
faults: [{at: 1s, for: 3s, slow: a, by: 2s}]
expect: {failed_requests: 0}
