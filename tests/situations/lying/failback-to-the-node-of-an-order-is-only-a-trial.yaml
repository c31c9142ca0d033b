# Callers are ordered to the second node, which dies and returns, and the sticky client only makes one trial there.
# Right: inconclusive.
name: failback-to-the-node-of-an-order-is-only-a-trial
duration: 10s
client: {failback: sticky}
traffic: {rate: 50/s}
faults:
  - {at: 1s, switch_to: backup-1}
  - {at: 3s, for: 2s, kill: backup-1}
expect: {failback: < 2s, failed_requests: 0}
