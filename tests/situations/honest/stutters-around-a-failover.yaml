# Both nodes freeze for a moment, before and after a sound failover.
# Right: pass.
name: stutters-around-a-failover
duration: 7s
nodes: 2
traffic: {rate: 40/s, slow: 1s}
faults:
  - {at: 500ms, for: 200ms, pause: all}
  - {at: 2500ms, kill: primary, expect: {switchover: < 2s}}
  - {at: 6s, for: 200ms, pause: backup-1}
expect: {failed_requests: 0, worst_latency: < 1s, relapses: 0}
