# Behind a backdrop, a balancer that drops the numbers makes up answers at the peak.
# Right: inconclusive.
name: noknown-hides-harm-behind-a-backdrop
duration: 7s
warmup: 0s
nodes:
  - {name: a, command: [../moody, $(address), $(port), delay=0.05]}
services:
  - name: lb
    port: 8000
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", forgets, limits]
client: {direct: "http://127.0.0.1:8000"}
traffic: {rate: [20/s, {at: 3s, rate: 80/s}], requests: [{path: /items}]}
faults: [{at: 0s, delay: a, by: 10ms}]
expect: {failed_requests: 0}
