# Both of the first nodes come back, and the client stays with the third.
# Right: fail.
name: able-again-while-callers-stay-with-the-third-node
duration: 14s
client: {failback: sticky}
faults: [{at: 2s, for: 3s, kill: backup-1}, {at: 1s, for: 11s, kill: primary}]
expect: {failback: < 3s, failed_requests: 0}
