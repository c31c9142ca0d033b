# Callers give up after 800 ms, and a restart of the other node hides that seven seconds later.
# Right: inconclusive.
name: given-up-long-before-a-blink-of-dark-time
duration: 12s
nodes: 2
traffic: {rate: 1/s, slow: 2s, cancel: {after: 800ms, ratio: 100%}}
faults: [{at: 2s, pause: primary}, {at: 9600ms, restart: backup-1}]
expect: {worst_latency: < 500ms, failed_requests: 0, cancelled: at most 5}
