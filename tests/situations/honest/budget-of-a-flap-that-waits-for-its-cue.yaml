# A flap waits for its cue, and all of its phases keep the budget.
# Right: pass.
name: budget-of-a-flap-that-waits-for-its-cue
duration: 18s
traffic: {rate: 50/s}
faults:
  - {at: 1s, for: 7500ms, kill: primary}
  - {after: kill-1, when: back, for: 8s, flap: all, how: pause, every: 2s, down: 1s}
expect: {downtime: < 4s}
