# Every other caller fails to the end, and only the short run keeps the downtime.
# Right: inconclusive.
name: half-fail-within-downtime
duration: 7s
nodes:
  - {name: a, port: 29500, stub: {latency: 80ms}}
  - {name: b, port: 29501, stub: {latency: 80ms}}
client: {order: round-robin, failover_on: [connect], health_check: none}
traffic: {rate: 20/s}
faults: [{at: 3s, gray: a}]
expect: {downtime: < 3s}
