# Most runs miss the floor of success_ratio.p95, and another bound covers their failures.
# Right: fail.
name: pooled-floor-that-only-the-best-runs-keep
seed: 1
duration: 10s
repeat: 20
client: {retry: {attempts: 1}, health_check: {interval: 3s, fall: 1}, eject_after: 1000}
faults: [{at: 1s..4s, for: 5s, kill: primary}]
expect:
  success_ratio.p95: ">= 95%"
  downtime: < 5s
