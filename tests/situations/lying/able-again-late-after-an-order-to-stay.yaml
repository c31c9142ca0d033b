# The client waits longer before it returns than the bound allows. An old order makes no return of a trial.
# Right: fail.
name: able-again-late-after-an-order-to-stay
duration: 10s
client: {failback: 3s}
faults: [{at: 0s, switch_to: primary}, {at: 1s, for: 2s, kill: primary}]
expect: {failback: < 2s, failed_requests: 0}
