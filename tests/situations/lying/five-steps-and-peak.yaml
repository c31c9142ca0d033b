# Five quick steps, and at the peak a balancer that drops the numbers answers by itself.
# Right: inconclusive.
name: five-steps-and-peak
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
  rate: [2/s, {at: 100ms, rate: 4/s}, {at: 200ms, rate: 8/s}, {at: 300ms, rate: 12/s}, {at: 400ms, rate: 16/s},
    {at: 500ms, rate: 20/s}, {at: 4s, rate: 80/s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
