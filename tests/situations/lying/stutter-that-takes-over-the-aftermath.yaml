# A freeze of 20 ms takes the slow callers out of the figures of the kill.
# Right: inconclusive.
name: stutter-that-takes-over-the-aftermath
duration: 12s
nodes: [{name: a, stub: &id001 {capacity: 100/s}}, {name: b, stub: *id001}]
client: {order: round-robin}
traffic: {rate: [50/s, {at: 6s, rate: 260/s}, {at: 9s, rate: 50/s}]}
faults:
  - {at: 1s, for: 3s, kill: a, expect: {slow_requests: 0, worst_latency: < 300ms}}
  - {at: 6513ms, for: 20ms, pause: all}
expect: {failed_requests: 0}
