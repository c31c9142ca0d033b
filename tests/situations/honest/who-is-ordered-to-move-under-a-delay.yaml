# The order moves callers, and a slight delay changes nothing of that.
# Right: pass.
name: who-is-ordered-to-move-under-a-delay
duration: 3s
nodes:
  - {name: a}
  - {name: b}
traffic: {rate: 40/s}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 2s, switch_to: b}]
expect: {failed_requests: 0}
