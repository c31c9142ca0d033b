# The client's last word is that the primary is healthy, and it is dead.
# Right: inconclusive.
name: client-that-tells-no-status-in-a-fault
duration: 5s
client: {exec: [../../clients/echo, --bad=status-while-well]}
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 500ms, kill: primary}]
expect: {status_stale: < 2s, failed_requests: 0}
