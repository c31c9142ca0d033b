# A node freezes, and is told to end 300 ms later; callers are served by the backup at once.
# Right: pass.
name: frozen-then-terminated
duration: 5s
faults: [{at: 1s, pause: primary}, {at: 1300ms, terminate: primary}]
expect: {switchover: < 1s, failed_requests: 0}
