# Chance picks the frozen node; the runs in which it was a spare do not make the median.
# Right: fail.
name: p50-one
duration: 7s
repeat: 9
seed: 1
faults:
  - {at: 1s, for: 500ms, kill: primary}
  - {at: 4s, pause: one}
expect: {downtime.p50: < 500ms, failed_requests: 0}
