# Nobody comes to the hung node, which a stall has just had ejected.
# Right: inconclusive.
name: presence-of-nobody-at-a-node-just-ejected-latency
duration: 10s
nodes: [{name: a}, {name: b}]
traffic: {rate: 40/s}
client: {order: round-robin}
faults:
  - {at: 1s, for: 1500ms, stall: a}
  - {at: 3s, for: 4s, hang: a, expect: {worst_latency: < 700ms}}
expect: {failed_requests: 0}
