# The load rises beyond the capacity, and the balancer repeats an old answer while the true one is queued.
# Right: inconclusive.
name: direct-old-answers-for-a-drowned-stub
duration: 5s
nodes: [{name: blue, port: 8080, stub: {capacity: 15/s}}]
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", covers]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: [10/s, {at: 500ms, rate: 50/s}], slow: 3s, requests: [{path: /api/providers}]}
expect: {failed_requests: 0}
