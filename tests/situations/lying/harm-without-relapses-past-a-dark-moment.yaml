# Every caller is slow to the end, and a moment of dark time ends the disturbance.
# Right: inconclusive.
name: harm-without-relapses-past-a-dark-moment
duration: 6s
nodes: [{name: a}, {name: b}]
traffic: {rate: 40/s}
client: {health_check: none}
faults:
  - {at: 2s, slow: a, by: 800ms}
  - {at: 5287ms, for: 60ms, blackhole: all}
expect: {relapses: 0, failed_requests: 0}
