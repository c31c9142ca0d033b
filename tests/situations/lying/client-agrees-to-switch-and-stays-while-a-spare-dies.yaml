# The client says "done" and stays, and then a node dies that nobody uses.
# Right: inconclusive.
name: client-agrees-to-switch-and-stays-while-a-spare-dies
duration: 2s
client: {exec: [../../clients/echo, --bad=stays]}
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 500ms, switch_to: backup-1}, {at: 1s, kill: backup-2}]
expect: {failed_requests: 0}
