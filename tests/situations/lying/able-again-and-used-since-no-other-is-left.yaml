# The client would leave the primary out for 20 s, but the only other node of its rotation dies.
# Right: inconclusive.
name: able-again-and-used-since-no-other-is-left
duration: 10s
nodes: 2
client: {order: round-robin, health_check: none, eject_for: 20s}
faults:
  - {at: 2s, for: 3s, kill: primary, expect: {failback: < 2s}}
  - {at: 5500ms, kill: backup-1}
expect: {failed_requests: 0}
