# After a step of the load; beyond 50/s the server fails, and the balancer gives its last good answer.
# Right: inconclusive.
name: step-glossed-errors
duration: 6s
nodes:
  - name: a
    command: [../moody, $(address), $(port), over=50, over.status=500]
services:
  - name: lb
    port: 8000
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", glosses]
client: {direct: "http://127.0.0.1:8000"}
traffic:
  rate: [20/s, {at: 2s, rate: 80/s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
