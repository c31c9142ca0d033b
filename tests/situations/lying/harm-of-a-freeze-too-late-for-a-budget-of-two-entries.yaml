# The node freezes in the last 50 ms, and no entry has five slow requests.
# Right: inconclusive.
name: harm-of-a-freeze-too-late-for-a-budget-of-two-entries
duration: 8s
nodes:
  - {name: a}
  - {name: b}
  - {name: c}
traffic: {requests: [{path: /api/providers}, {path: /api/raft/status}]}
faults: [{at: 7950ms, pause: a}]
expect: {slow_requests: 10}
