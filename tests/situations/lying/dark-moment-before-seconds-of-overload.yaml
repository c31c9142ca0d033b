# A cold node turns callers away for seconds after a short outage, within a long `slow`.
# Right: inconclusive.
name: dark-moment-before-seconds-of-overload
traffic: {slow: 3s}
nodes: [{name: a, stub: {capacity: 120/s, queue: 2, warm: 3s}}]
faults: [{at: 2s, for: 200ms, kill: a}]
expect: {failed_requests: 0, outage: <500ms}
