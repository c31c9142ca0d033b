# A ramp passes the capacity, and callers are still turned away when the run ends.
# Right: inconclusive.
name: ramp-overflows-at-the-end
duration: 8s
nodes: [{name: a, stub: {capacity: 150/s, queue: 10}}]
traffic: {rate: [50/s, {at: 1s, rate: 180/s, over: 7s}]}
expect: {success_ratio: 98%}
