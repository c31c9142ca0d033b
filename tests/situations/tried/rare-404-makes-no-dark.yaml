# A spare with a few wrong 404s is only impaired, and excuses nobody.
# Right: fail.
name: rare-404-makes-no-dark
seed: 1
duration: 8s
nodes: [{name: a}, {name: b}]
client: {order: round-robin}
traffic: {rate: 50/s, requests: [{path: /api/providers, right: 200}]}
faults:
  - {at: 1s, respond: b, status: 404, ratio: 5%}
  - {at: 3s, for: 3s, pause: a}
expect: {worst_latency: < 1s, slow_requests: 0, failed_requests: 0, success_ratio: 90%}
