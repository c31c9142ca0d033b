# Each kill costs next to nothing, with or without the zeros of a delay.
# Right: pass.
name: able-median-under-a-delay
duration: 4s
nodes:
  - {name: a}
  - {name: b}
repeat: 2
traffic: {rate: 40/s}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 2s, kill: a}]
expect: {switchover.p50: < 500ms, failed_requests: 0}
