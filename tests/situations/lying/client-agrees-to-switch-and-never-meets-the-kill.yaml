# The client says "done" and stays, so that the death of the named node tries nothing.
# Right: inconclusive.
name: client-agrees-to-switch-and-never-meets-the-kill
duration: 4s
client: {exec: [../../clients/echo, --bad=stays]}
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 500ms, switch_to: backup-1}, {at: 2500ms, kill: backup-1}]
expect: {failed_requests: 0}
