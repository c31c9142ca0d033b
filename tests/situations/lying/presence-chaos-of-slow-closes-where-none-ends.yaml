# Chaos draws only slow_close, and no connection ends.
# Right: inconclusive.
name: presence-chaos-of-slow-closes-where-none-ends
duration: 12s
client: {order: round-robin}
traffic: {}
chaos: {every: 4s, heal: 2s, faults: {slow_close: 1}}
expect: {failed_requests: 0}
