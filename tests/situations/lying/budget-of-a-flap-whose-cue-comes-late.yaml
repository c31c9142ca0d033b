# A flap waits so long for its cue that only one of its four phases comes.
# Right: inconclusive.
name: budget-of-a-flap-whose-cue-comes-late
duration: 10s
traffic: {rate: 50/s}
faults:
  - {at: 1s, for: 7500ms, kill: primary}
  - {after: kill-1, when: back, for: 8s, flap: all, how: pause, every: 2s, down: 1s}
expect: {downtime: < 1s}
