# The client never fails back by itself, but the backup fails its health checks before the primary is back.
# Right: inconclusive.
name: able-again-and-used-since-the-other-is-unhealthy
duration: 10s
nodes: 2
client: {failback: sticky}
faults:
  - {at: 2s, for: 3s, kill: primary, expect: {failback: < 2s}}
  - {at: 4500ms, for: 3s, unhealthy: backup-1}
expect: {failed_requests: 0}
