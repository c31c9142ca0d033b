# Callers sit a short freeze out. Then their node dies, and they return when it is back.
# Right: pass.
name: failback-after-a-kill-beside-a-blip
faults: [{at: 1s, for: 700ms, pause: primary}, {at: 4s, for: 2s, kill: primary}]
expect: {failback: < 2500ms, failed_requests: 0}
