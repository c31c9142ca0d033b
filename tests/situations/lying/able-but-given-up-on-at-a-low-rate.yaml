# Every third of five callers a second gives up at a slow node that is never left.
# Right: inconclusive.
name: able-but-given-up-on-at-a-low-rate
duration: 16s
traffic: {rate: 5/s, cancel: {ratio: 100%, after: 400ms}}
client: {health_check: none, order: round-robin}
faults: [{at: 2s, slow: primary, by: 2s, for: 10s}]
expect: {switchover: < 2s, cancelled: at most 600}
