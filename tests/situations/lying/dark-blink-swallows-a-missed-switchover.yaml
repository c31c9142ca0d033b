# A kill is mastered. A freeze hurts for 0.3 s, and dark time hides that in the same second.
# Right: inconclusive.
name: dark-blink-swallows-a-missed-switchover
duration: 15s
nodes: 2
client: {attempt_timeout: 300ms}
traffic: {rate: 100/s, slow: 200ms}
faults:
  - {at: 1s, for: 3s, kill: primary}
  - {at: 8s, pause: primary}
  - {at: 8700ms, for: 3s, kill: all}
expect: {switchover: < 200ms, downtime: < 9s, success_ratio: at least 10%}
