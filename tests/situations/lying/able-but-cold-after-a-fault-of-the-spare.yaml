# The primary comes back cold, and callers wait. A spare's fault had ended its disturbance.
# Right: inconclusive.
name: able-but-cold-after-a-fault-of-the-spare
duration: 14s
nodes:
  - {name: primary, stub: {capacity: 150/s, warm: 4s}}
  - {name: backup-1}
  - {name: backup-2}
client: {eject_for_max: 1s}
faults:
  - {at: 1s, for: 6s, kill: primary, expect: {worst_latency: < 500ms, slow_requests: 0, switchover: < 1s}}
  - {at: 3s, for: 2s, kill: backup-2}
