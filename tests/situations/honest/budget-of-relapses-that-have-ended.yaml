# Callers wait twice after the failover, and never since.
# Right: pass.
name: budget-of-relapses-that-have-ended
duration: 9s
client: {health_check: none}
traffic: {rate: 20/s}
faults:
  - {at: 1s, kill: primary}
  - {at: 2500ms, for: 200ms, slow: [backup-1, backup-2], by: 700ms}
  - {at: 4500ms, for: 200ms, slow: [backup-1, backup-2], by: 700ms}
expect: {failed_requests: 0, relapses: at most 3, latency.max: < 2s}
