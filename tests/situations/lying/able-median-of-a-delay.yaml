# Each freeze costs 1.5 s. Half of the pool are the zeros of a delay.
# Right: inconclusive.
name: able-median-of-a-delay
duration: 5s
nodes:
  - {name: a}
  - {name: b}
repeat: 2
traffic: {rate: 40/s}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 2s, pause: a}]
expect: {switchover.p50: < 500ms, failed_requests: 0}
