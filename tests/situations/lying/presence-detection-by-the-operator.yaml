# The client would take 1.5 s to notice the freeze, and the operator is quicker.
# Right: inconclusive.
name: presence-detection-by-the-operator
duration: 10s
nodes: [{name: a}, {name: b}, {name: c}]
traffic: {rate: 40/s}
faults: [{at: 2s, pause: a}, {at: 2300ms, for: 500ms, isolate: a}]
expect: {detection: < 500ms, failed_requests: 0}
