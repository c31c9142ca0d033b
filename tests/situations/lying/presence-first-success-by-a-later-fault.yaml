# Callers stay with the slow node for 2 s; its answers count since the next one freezes.
# Right: inconclusive.
name: presence-first-success-by-a-later-fault
duration: 10s
traffic: {rate: 40/s}
faults:
  - {at: 2s, for: 6s, delay: primary, by: 800ms, expect: {first_success: < 1s}}
  - {at: 4s, for: 200ms, pause: backup-1}
expect: {failed_requests: 0}
