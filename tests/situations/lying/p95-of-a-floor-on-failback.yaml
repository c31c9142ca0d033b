# Callers are to stay away for 1.8 s in 19 of 20 runs, and do so in 5.
# Right: fail.
name: p95-of-a-floor-on-failback
duration: 8s
repeat: 20
seed: 1
client: {eject_for: 30s}
faults: [{at: 1s..2s, for: 2s, kill: primary}]
expect: {failed_requests: 0, failback.p95: at least 1800ms}
