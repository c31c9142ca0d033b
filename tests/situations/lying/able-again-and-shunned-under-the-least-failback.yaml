# A client that never returns is judged by the least failback.
# Right: fail.
name: able-again-and-shunned-under-the-least-failback
faults: [{at: 2s, for: 3s, kill: primary}]
client: {failback: sticky}
expect: {failback.min: < 1s}
