# The client calls the primary failed long after its return, and in the last second that is slowed.
# Right: inconclusive.
name: stutter-that-the-end-cuts-beside-a-wrong-status
duration: 10s
client: {profile: apiservice}
faults:
  - {at: 3s, for: 4s, kill: primary}
  - {at: 9187ms, slow: all, by: 150ms}
expect: {status_stale: < 5s, failed_requests: 0}
