# A ramp that goes on more steeply, and at the peak a balancer that drops the numbers answers by itself.
# Right: inconclusive.
name: ramp-in-two-parts
duration: 7s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port)]}
services:
  - name: lb
    port: 8000
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", forgets, limits]
client: {direct: "http://127.0.0.1:8000"}
traffic:
  rate: [5/s, {at: 0s, rate: 20/s, over: 3s}, {at: 3s, rate: 80/s, over: 2s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
