# The order names the node that serves, and a slight delay is all else.
# Right: inconclusive.
name: who-is-ordered-to-stay-under-a-delay
duration: 3s
nodes:
  - {name: a}
  - {name: b}
traffic: {rate: 40/s}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 2s, switch_to: a}]
expect: {failed_requests: 0}
