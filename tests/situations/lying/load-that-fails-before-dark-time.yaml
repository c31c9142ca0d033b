# Callers fail of overload long before all nodes die, which alone is allowed for.
# Right: inconclusive.
name: load-that-fails-before-dark-time
duration: 12s
nodes: [{name: a, stub: &n {capacity: 100/s}}, {name: b, stub: *n}]
client: {order: round-robin}
traffic: {rate: [50/s, {at: 3s, rate: 400/s}], requests: [{path: /api/providers, weight: 100}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults: [{at: 1s, for: 1s, kill: a}, {at: 11s, kill: all}]
expect: {unavoidable: at most 2000}
