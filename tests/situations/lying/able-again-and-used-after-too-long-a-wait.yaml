# The client waits longer before it returns than the bound allows.
# Right: fail.
name: able-again-and-used-after-too-long-a-wait
duration: 14s
client: {failback: 3s}
faults: [{at: 2s, for: 3s, kill: primary}]
expect: {failback: < 2s, failed_requests: 0}
