# A short kill, and a peak after which the standby says 503 for good.
# Right: inconclusive.
name: kill-then-peak-sticks
duration: 6s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port), over=30, latch=yes, over.status=503]}
client: {failback: sticky, failover_on: [connect, reset]}
traffic: {rate: [10/s, {at: 2s, rate: 40/s}, {at: 3s, rate: 10/s}], requests: [{path: /items}]}
faults: [{at: 500ms, for: 1s, kill: a}]
expect: {failed_requests: at most 80}
