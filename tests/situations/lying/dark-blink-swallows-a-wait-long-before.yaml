# Callers wait for 1.5 s, and a restart of the other node hides that seven seconds later.
# Right: inconclusive.
name: dark-blink-swallows-a-wait-long-before
duration: 12s
nodes: 2
traffic: {rate: 1/s}
faults: [{at: 2s, pause: primary}, {at: 9600ms, restart: backup-1}]
expect: {worst_latency: < 1s, failed_requests: 0}
