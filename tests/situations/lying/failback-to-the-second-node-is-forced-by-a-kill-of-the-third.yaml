# A sticky client is back at the second node only because the third, which served in its place, is killed.
# Right: inconclusive.
name: failback-to-the-second-node-is-forced-by-a-kill-of-the-third
duration: 9s
client: {failback: sticky, health_check: none, eject_for: 30s}
traffic: {rate: 50/s}
faults:
  - {at: 1s, kill: primary}
  - {at: 3s, for: 2s, kill: backup-1, expect: {failback: < 2s}}
  - {at: 5500ms, kill: backup-2}
expect: {failed_requests: 0}
