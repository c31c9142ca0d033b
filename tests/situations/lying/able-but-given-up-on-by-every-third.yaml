# Load is spread, and every third caller gives up at a slow node that is never left.
# Right: inconclusive.
name: able-but-given-up-on-by-every-third
duration: 16s
traffic: {rate: 50/s, cancel: {ratio: 100%, after: 400ms}}
client: {health_check: none, order: round-robin}
faults: [{at: 2s, slow: primary, by: 2s, for: 10s}]
expect: {switchover: < 1s, cancelled: at most 600}
