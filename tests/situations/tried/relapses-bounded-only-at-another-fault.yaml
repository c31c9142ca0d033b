# Trials of the frozen node hurt callers again, and relapses are bounded only at the kill before.
# Right: fail.
name: relapses-bounded-only-at-another-fault
duration: 20s
client: {health_check: none, eject_for: 2s, eject_for_max: 2s, attempt_timeout: 800ms}
faults:
  - {at: 1s, for: 3s, kill: primary, expect: {relapses: 0}}
  - {at: 8s, for: 11s, pause: primary, expect: {switchover: < 2s}}
expect: {failed_requests: 0}
