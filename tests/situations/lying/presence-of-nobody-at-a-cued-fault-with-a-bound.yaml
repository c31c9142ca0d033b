# The second fault meets an idle node, and has a bound of its own.
# Right: inconclusive.
name: presence-of-nobody-at-a-cued-fault-with-a-bound
duration: 9s
nodes:
  - {name: a}
  - {name: b}
  - {name: c}
faults: [{at: 1s, for: 3s, kill: a}, {after: kill-1, when: back, for: 3s, pause: a, expect: {switchover: < 1s}}]
client: {failback: sticky}
expect: {failed_requests: 0}
