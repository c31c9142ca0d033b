# A sticky client is driven back by a kill of the backup after the primary is able.
# Right: inconclusive.
name: able-again-and-used-since-the-other-is-killed
duration: 10s
nodes: 2
client: {failback: sticky}
faults:
  - {at: 2s, for: 3s, kill: primary, expect: {failback: < 2s}}
  - {at: 5500ms, kill: backup-1}
expect: {failed_requests: 0}
