# The survivor drowns, and the run ends 2 s after the kill.
# Right: inconclusive.
name: harm-of-a-queue-that-begins-late
duration: 8s
nodes:
  - {name: a, stub: {capacity: 100/s}}
  - {name: b, stub: {capacity: 100/s}}
client: {order: round-robin}
traffic: {rate: 120/s}
faults: [{at: 6s, kill: a}]
expect: {switchover: < 1s, downtime: 0s}
