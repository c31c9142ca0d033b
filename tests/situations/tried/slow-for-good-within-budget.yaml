# Callers stay slow to the end, and only the short run keeps their budget.
# Right: inconclusive.
name: slow-for-good-within-budget
duration: 7s
nodes:
  - {name: a, port: 29500, stub: {latency: 80ms}}
  - {name: b, port: 29501, stub: {latency: 80ms}}
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 2s, slow: a, by: 800ms}]
expect: {slow_requests: 120}
