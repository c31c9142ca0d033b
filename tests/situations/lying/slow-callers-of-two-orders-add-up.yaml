# Each of two orders makes fewer callers slow than the budget allows, and both together more.
# Right: inconclusive.
name: slow-callers-of-two-orders-add-up
duration: 16s
nodes: [{name: a, port: 8080}, {name: b, port: 8081}, {name: tardy, port: 8082, stub: {latency: 700ms}}]
client: {health_check: none}
traffic: {rate: 50/s}
faults:
  - {at: 1s, switch_to: tardy}
  - {at: 1400ms, switch_to: a}
  - {at: 11s, switch_to: tardy}
  - {at: 11400ms, switch_to: a}
  - {at: 13s, kill: a}
expect: {failed_requests: 0, slow_requests: at most 30}
