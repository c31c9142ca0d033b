# The kill is noticed at once, the freeze behind it after 3 s.
# Right: fail.
name: checks-that-notice-only-the-first-fault
duration: 8s
client: {health_check: none, attempt_timeout: 3s, request_deadline: 10s}
faults:
  - {at: 2s, for: 5s, kill: primary}
  - {at: 2200ms, for: 5s, pause: backup-1}
expect: {detection: < 100ms, failed_requests: 0}
