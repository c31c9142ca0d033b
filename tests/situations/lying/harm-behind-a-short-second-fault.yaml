# Callers are slow for as long as the node is.
# Right: inconclusive.
name: harm-behind-a-short-second-fault
duration: 10s
nodes: [{name: a}, {name: b}]
traffic: {rate: 40/s}
client: {health_check: none}
faults:
  - {at: 2s, for: 4s, slow: a, by: 800ms}
  - {at: 2200ms, for: 100ms, hang: b}
expect: {first_success: < 1s, failed_requests: 0}
