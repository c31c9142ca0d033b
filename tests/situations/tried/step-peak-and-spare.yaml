# A small step, then at the peak a balancer that drops the numbers answers by itself. A spare is killed late.
# Right: inconclusive.
name: step-peak-and-spare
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
  rate: [5/s, {at: 0s, rate: 20/s}, {at: 3s, rate: 80/s}]
  requests: [{path: /items}]
faults: [{at: 5s, kill: b}]
expect: {failed_requests: 0}
