# In some runs two nodes are frozen at once and callers fail, but only the median is bounded.
# Right: inconclusive.
name: pooled-median-that-hides-two-frozen-nodes
repeat: 20
duration: 8s
client: {retry: {attempts: 2}}
faults: [{at: 1s..4s, for: 3s, pause: primary}, {at: 1s..4s, for: 3s, pause: backup-1}]
expect: {failed_requests.p50: 0}
