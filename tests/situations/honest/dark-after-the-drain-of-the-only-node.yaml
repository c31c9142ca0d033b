# Nobody can do without the only node, and its short absence is within the budget.
# Right: pass.
name: dark-after-the-drain-of-the-only-node
duration: 8s
nodes:
  - {name: a, command: [../server, $(address), $(port), drains=1.5]}
traffic: {rate: 50/s}
faults:
  - {at: 1s, for: 2s, terminate: a}
expect: {downtime: < 4s}
