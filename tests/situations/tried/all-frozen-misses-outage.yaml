# Three nodes freeze one after the other, and dark time does not excuse the outage.
# Right: fail.
name: all-frozen-misses-outage
duration: 5s
faults:
  - {at: 1s, for: 2s, pause: primary}
  - {at: 1.02s, for: 2s, pause: backup-1}
  - {at: 1.04s, for: 2s, pause: backup-2}
expect: {outage: < 200ms, failed_requests: 0}
