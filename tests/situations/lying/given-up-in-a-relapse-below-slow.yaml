# After the switchover the standby is overrun for a while. Callers give up before they are slow.
# Right: inconclusive.
name: given-up-in-a-relapse-below-slow
duration: 10s
nodes: [{name: a}, {name: b, stub: {capacity: 100/s}}]
client: {attempt_timeout: 3s, health_check: none}
traffic:
  rate: [50/s, {at: 4s, rate: 200/s}, {at: 6s, rate: 40/s}]
  slow: 2s
  cancel: {after: 320ms, ratio: 100%}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 300ms, cancelled: at most 500}
