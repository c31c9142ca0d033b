# The client refuses to switch to a dead node, and then leaves the first one by itself, for good.
# Right: fail.
name: able-again-and-left-after-a-refused-order
duration: 7s
nodes:
  - {name: a, port: 8080, stub: {latency: 80ms}}
  - {name: b, port: 8081, stub: {latency: 80ms}}
  - {name: c, port: 8082}
client: {failback: sticky}
traffic: {rate: 20/s}
faults: [{at: 200ms, isolate: c}, {at: 2s, for: 1s, hang: a}, {at: 3200ms, switch_to: c}]
expect: {failback: < 2s}
