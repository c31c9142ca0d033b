# The node freezes in the last 300 ms, and the bound stands at that fault.
# Right: inconclusive.
name: harm-of-a-freeze-too-late-for-its-own-outage
duration: 8s
nodes:
  - {name: a}
  - {name: b}
  - {name: c}
faults: [{at: 7700ms, pause: a, expect: {outage: < 500ms}}]
