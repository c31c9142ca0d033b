# The client stays away, and a fifth of its callers give up at once.
# Right: fail.
name: able-again-and-shunned-by-callers-who-cancel
duration: 14s
faults: [{at: 2s, for: 3s, kill: primary}]
client: {failback: sticky}
traffic: {rate: 50/s, cancel: {ratio: 20%, after: 1ms}}
expect: {failback: < 4s, failed_requests: 0}
