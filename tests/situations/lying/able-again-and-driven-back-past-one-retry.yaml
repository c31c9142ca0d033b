# Callers return only because their second node hung; one retry has strayed to the third.
# Right: inconclusive.
name: able-again-and-driven-back-past-one-retry
warmup: 5s
duration: 10s
nodes: [{name: a}, {name: b}, {name: c}]
traffic: {rate: 40/s}
client: {failback: sticky}
faults:
  - {at: 2s, for: 4s, kill: a}
  - {at: 5s, for: 500ms, hang: b}
expect: {failback: < 1s, failed_requests: 0}
