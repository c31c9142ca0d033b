# Callers are disturbed again, and it is booked to the fault of a spare.
# Right: inconclusive.
name: able-but-cold-in-a-relapse-after-the-spare
duration: 14s
nodes:
  - {name: primary, stub: {capacity: 150/s, warm: 4s}}
  - {name: backup-1}
  - {name: backup-2}
client: {health_check: none, eject_for_max: 1s}
faults:
  - {at: 1s, for: 6s, kill: primary}
  - {at: 3s, for: 2s, kill: backup-2}
expect: {switchover: < 1s, relapses: 0, failed_requests: 0}
