# A freeze that joins an idle operation is still held to its own bound.
# Right: fail.
name: idle-operation-hides-no-wait
seed: 1
duration: 6s
nodes:
- {name: a}
- {name: b}
traffic: {rate: 40/s}
faults:
- at: 1s
  inside: true
  settle: 2s
  run: ['true']
- at: 2s
  for: 3s
  pause: a
  expect: {worst_latency: < 500ms}
expect: {failed_requests: 0}
