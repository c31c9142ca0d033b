# Every third caller gives up at a slow node, and only ten had come before the fault.
# Right: inconclusive.
name: able-but-given-up-on-after-a-short-past
duration: 16s
traffic: {rate: 50/s, cancel: {ratio: 100%, after: 400ms}}
client: {health_check: none, order: round-robin}
faults: [{at: 200ms, slow: primary, by: 2s, for: 10s}]
expect: {switchover: < 1s, cancelled: at most 600}
