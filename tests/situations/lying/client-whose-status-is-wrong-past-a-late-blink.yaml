# The client calls the primary failed long after its return, which is true for 40 ms near the end.
# Right: inconclusive.
name: client-whose-status-is-wrong-past-a-late-blink
duration: 10s
client: {profile: apiservice}
faults:
  - {at: 3s, for: 4s, kill: primary}
  - {at: 9187ms, for: 40ms, blackhole: all}
expect: {status_stale: < 5s, failed_requests: 0}
