# A fault on a spare has its own bounds and comes right after a real one.
# Right: inconclusive.
name: presence-spare-hit-right-after-the-serving-node
duration: 6s
faults: [{at: 2s, kill: primary},{at: 2500ms, pause: backup-2, expect: {switchover: < 1s, worst_latency: < 200ms}}]
expect: {failed_requests: 0}
