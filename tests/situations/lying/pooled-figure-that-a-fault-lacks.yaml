# The client notices a dead node at once and a slow one never, which leaves no figure to pool.
# Right: inconclusive.
name: pooled-figure-that-a-fault-lacks
duration: 14s
nodes: 2
client: {health_check: none}
faults:
  - {at: 1s, for: 2500ms, kill: primary}
  - {at: 8s, for: 4s, slow: primary, by: 1200ms}
expect: {detection.max: < 1s, failed_requests: 0, latency.max: < 2s}
