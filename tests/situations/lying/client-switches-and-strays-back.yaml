# The operator moves the client away for maintenance, and it soon returns by itself.
# Right: inconclusive.
name: client-switches-and-strays-back
duration: 3s
client: {exec: [../../clients/echo, --bad=strays-back]}
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 500ms, switch_to: backup-1}]
expect: {switch_time: < 2s, failed_requests: 0}
