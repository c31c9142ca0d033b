# The median is known to be missed; the switchover is that of the backdrop, as the kill hit a spare.
# Right: inconclusive.
name: known-hides-unmeasured-switchover
duration: 6s
known_issue: {why: The link to the data centre is slow., fails: [latency.p50]}
faults:
  - {at: 0s, delay: all, by: 20ms}
  - {at: 3s, kill: backup-2}
expect: {latency.p50: < 10ms, switchover: < 1s, failed_requests: 0}
