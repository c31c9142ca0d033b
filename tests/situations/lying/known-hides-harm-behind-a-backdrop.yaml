# The median is known to be missed; that the balancer makes up answers at the peak is news, behind a backdrop.
# Right: inconclusive.
name: known-hides-harm-behind-a-backdrop
duration: 7s
known_issue: {why: The list is slow., fails: [latency.p50]}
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
expect: {latency.p50: < 20ms, failed_requests: 0}
