# Two nodes freeze for good, the second near the end, and each time callers fail only until the client has left.
# Right: pass.
name: budget-of-two-failovers-of-which-one-is-late
duration: 8s
client: {retry: {attempts: 1}, attempt_timeout: 400ms, eject_for: 20s}
traffic: {rate: 30/s}
faults: [{at: 4500ms, pause: primary}, {at: 6s, pause: backup-1}]
expect: {failed_requests: at most 40}
