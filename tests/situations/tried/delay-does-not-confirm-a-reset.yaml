# A lasting delay does not confirm a reset that never bit.
# Right: inconclusive.
name: delay-does-not-confirm-a-reset
seed: 1
duration: 6s
nodes:
- name: a
  command: [../server, $(address), $(port)]
- name: b
  command: [../server, $(address), $(port), status=500]
traffic: {rate: 40/s}
faults:
- {at: 0s, delay: all, by: 10ms}
- {at: 2s, for: 3s, reset: a, after_bytes: 64KiB}
expect: {switchover: < 1s, failed_requests: 2}
