# A fault on a spare has its own bounds and comes together with a real one.
# Right: inconclusive.
name: presence-spare-hit-with-the-serving-node
duration: 8s
faults: [{at: 2s, kill: primary},{at: 2s, pause: backup-2, expect: {switchover: < 1s, worst_latency: < 200ms}}]
expect: {failed_requests: 0}
