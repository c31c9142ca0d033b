# A sticky client never leaves its node under a delay of all, and the failback at that delay is the trial of a spare.
# Right: inconclusive.
name: failback-of-a-delay-that-is-sat-out-is-the-trial-of-a-spare
duration: 10s
nodes: 2
client: {failback: sticky}
traffic: {rate: 50/s}
faults:
  - {at: 1s, for: 3s, delay: all, by: 300ms, expect: {failback: < 2s}}
  - {at: 3s, for: 3s, kill: backup-1}
expect: {failed_requests: 0}
