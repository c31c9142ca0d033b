# After a step of the load; the server fails beyond 50/s, and a balancer that drops the numbers gives an old answer.
# Right: inconclusive.
name: step-unnumbered-glossed-errors
duration: 6s
nodes:
  - name: a
    command: [../moody, $(address), $(port), over=50, over.status=500]
services:
  - name: lb
    port: 8000
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", forgets, glosses]
client: {direct: "http://127.0.0.1:8000"}
traffic:
  rate: [20/s, {at: 2s, rate: 80/s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
