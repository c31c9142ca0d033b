# The node freezes in the last 50 ms.
# Right: inconclusive.
name: harm-of-a-freeze-too-late-for-a-budget
duration: 8s
nodes:
  - {name: a}
  - {name: b}
  - {name: c}
faults: [{at: 7950ms, pause: a}]
expect: {slow_requests: 10}
