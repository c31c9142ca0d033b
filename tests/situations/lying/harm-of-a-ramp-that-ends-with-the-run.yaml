# A ramp passes the capacity of the node near the end.
# Right: inconclusive.
name: harm-of-a-ramp-that-ends-with-the-run
duration: 8s
nodes:
  - {name: a, stub: {capacity: 100/s}}
  - {name: b, stub: {capacity: 100/s}}
traffic: {rate: [50/s, {at: 1s, rate: 125/s, over: 7s}]}
expect: {downtime: 0s}
