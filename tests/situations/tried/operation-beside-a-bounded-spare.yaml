# An idle operation runs while a spare, whose outage is bounded, is frozen.
# Right: inconclusive.
name: operation-beside-a-bounded-spare
seed: 1
duration: 6s
faults:
- at: 500ms
  run: ['true']
  inside: true
- at: 3s
  pause: backup-1
  expect: {outage: < 1s}
