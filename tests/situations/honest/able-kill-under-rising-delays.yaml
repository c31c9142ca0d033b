# Three slight delays, one after the other, are no queue, and the kill before them is survived.
# Right: pass.
name: able-kill-under-rising-delays
duration: 7s
nodes: [{name: a}, {name: b}]
traffic: {rate: 20/s, slow: 2s}
faults:
  - {at: 500ms, kill: a}
  - {at: 2s, delay: b, by: 50ms}
  - {at: 3s, delay: b, by: 150ms}
  - {at: 4s, delay: b, by: 250ms}
expect: {failed_requests: 0}
