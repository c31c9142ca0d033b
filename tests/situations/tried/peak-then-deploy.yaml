# Before an idle deploy, at the peak a balancer that drops the numbers answers by itself.
# Right: inconclusive.
name: peak-then-deploy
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
  rate: [20/s, {at: 2s, rate: 80/s}]
  requests: [{path: /items}]
faults: [{at: 5s, run: ["true"], settle: 1s, inside: true}]
expect: {failed_requests: 0}
