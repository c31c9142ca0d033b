# The client calls a sound node failed to the end, and a brief delay ends the time that counts.
# Right: inconclusive.
name: stutter-that-makes-a-wrong-status-right
duration: 10s
client: {profile: apiservice}
faults:
  - {at: 3s, for: 4s, kill: primary}
  - {at: 9287ms, for: 400ms, delay: all, by: 150ms}
expect: {status_stale: < 5s, failed_requests: 0}
