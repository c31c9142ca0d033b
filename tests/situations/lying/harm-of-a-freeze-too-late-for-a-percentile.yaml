# Every caller since the freeze waits, and there is time for just five.
# Right: inconclusive.
name: harm-of-a-freeze-too-late-for-a-percentile
duration: 8s
nodes:
  - {name: a}
  - {name: b}
  - {name: c}
faults: [{at: 7950ms, pause: a}]
expect: {latency.p99: < 500ms}
