# Nobody returns to backup-1. A later fault ends its disturbance, and the return of the primary speaks for it.
# Right: fail.
name: able-and-never-used-again-after-a-later-fault
duration: 16s
client: {order: round-robin, health_check: none}
traffic: {rate: 20/s}
faults:
  - {at: 2457ms, for: 8s, gray: backup-1, expect: {failback: < 1s}}
  - {at: 3257ms, for: 300ms, pause: primary}
  - {at: 9307ms, for: 300ms, delay: backup-2, by: 1ms}
