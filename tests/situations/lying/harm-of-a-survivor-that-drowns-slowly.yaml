# The survivor falls a little further behind each second.
# Right: inconclusive.
name: harm-of-a-survivor-that-drowns-slowly
duration: 8s
nodes:
  - {name: a, stub: {capacity: 100/s}}
  - {name: b, stub: {capacity: 100/s}}
client: {order: round-robin}
traffic: {rate: 105/s}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, downtime: 0s}
