# The node freezes in the last 300 ms.
# Right: inconclusive.
name: harm-of-a-freeze-too-late-for-an-outage
duration: 8s
nodes:
  - {name: a}
  - {name: b}
  - {name: c}
faults: [{at: 7700ms, pause: a}]
expect: {outage: < 500ms}
