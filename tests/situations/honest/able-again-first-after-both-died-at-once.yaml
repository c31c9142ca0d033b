# Both nodes die within 50 ms, and the client takes the first that is back.
# Right: pass.
name: able-again-first-after-both-died-at-once
duration: 9s
nodes: 2
client: {order: round-robin}
faults:
  - {at: 1s, for: 2s, kill: primary}
  - {at: 1050ms, for: 6s, kill: backup-1}
expect: {failback: < 5s, downtime: < 5s}
