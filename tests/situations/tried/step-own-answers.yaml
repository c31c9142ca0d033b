# After a step of the load; a balancer answers what is over 40/s by itself.
# Right: inconclusive.
name: step-own-answers
duration: 6s
nodes:
  - name: a
    command: [../moody, $(address), $(port), lull=1]
services:
  - name: lb
    port: 8000
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", limits]
client: {direct: "http://127.0.0.1:8000"}
traffic:
  rate: [20/s, {at: 2s, rate: 80/s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
