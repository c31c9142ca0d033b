# An order sends callers to a slow node, and a later kill has a good worst_latency.
# Right: inconclusive.
name: slow-after-an-order
duration: 8s
nodes:
  - {name: a, port: 8080}
  - {name: b, port: 8081, stub: {latency: 400ms}}
  - {name: c, port: 8082}
faults:
  - {at: 1s, switch_to: b}
  - {at: 4s, switch_to: c}
  - {at: 6s, kill: c}
expect: {failed_requests: 0, worst_latency: < 150ms}
