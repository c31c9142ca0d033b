# The load is ramped up from 5/s; beyond 50/s the server fails, and the balancer gives its last good answer.
# Right: inconclusive.
name: ramp-glossed-errors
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
  rate: [5/s, {at: 0s, rate: 80/s, over: 4s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
