# One packet in a hundred is lost, and the only ones that are belong to health checks.
# Right: inconclusive.
name: loss-meets-only-health-checks
client: {health_check: {interval: 250ms}}
traffic: {rate: 10/s}
faults: [{at: 2200ms, for: 3s, loss: primary, ratio: 1%}]
expect: {switchover: < 2s, worst_latency: < 150ms}
