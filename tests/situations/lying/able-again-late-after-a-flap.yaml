# The client returns 4 s after the last phase. One trial between two phases looks quicker.
# Right: inconclusive.
name: able-again-late-after-a-flap
duration: 20s
client: {failback: 8s}
faults: [{at: 2s, for: 6s, flap: primary, every: 2s, down: 1s}]
expect: {failback: 2s}
