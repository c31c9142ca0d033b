# The backup dies too, callers go on to the third node, and from there they return by their own choice.
# Right: pass.
name: able-again-and-chosen-over-a-third
duration: 12s
faults: [{at: 1s, for: 6s, kill: primary, expect: {failback: < 3s}}, {at: 4s, kill: backup-1}]
expect: {failed_requests: 0}
