# After a step of the load; a balancer answers what is over 40/s by itself; another bound is known to fail.
# Right: inconclusive.
name: known-step-own-answers
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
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
expect: {latency.p50: < 10us, failed_requests: 0}
