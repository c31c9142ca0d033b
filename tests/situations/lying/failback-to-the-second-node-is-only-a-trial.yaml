# The first node is gone for good and the second returns, but a client that waits a minute only makes one trial there.
# Right: fail.
name: failback-to-the-second-node-is-only-a-trial
duration: 10s
client: {failback: 1m}
traffic: {rate: 50/s}
faults:
  - {at: 1s, kill: primary}
  - {at: 3s, for: 2s, kill: backup-1, expect: {failback: < 2s}}
expect: {failed_requests: 0}
