# The only bound is that of a fault which meets nobody.
# Right: inconclusive.
name: presence-bound-on-the-fault-of-a-spare
duration: 10s
faults: [{at: 2s, for: 3s, kill: primary}, {at: 3s, for: 3s, kill: backup-2, expect: {failed_requests: 0}}]
