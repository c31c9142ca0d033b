# Callers wait for 4 s beside a sound backup, which restarts just before they are answered.
# Right: inconclusive.
name: dark-for-a-moment-after-long-waits
duration: 10s
nodes: 2
client: {profile: apiservice}
faults:
  - {at: 2s, for: 4s, pause: primary}
  - {at: 5800ms, restart: backup-1}
expect: {worst_latency: < 1s, slow_requests: 0, failed_requests: 0}
