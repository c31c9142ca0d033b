# Downtime is bounded while all callers of a throttled node give up early.
# Right: inconclusive.
name: able-but-given-up-on-outside-of-downtime
duration: 16s
traffic: {rate: 50/s, cancel: {ratio: 100%, after: 400ms}}
client: {health_check: none}
faults: [{at: 2s, throttle: primary, rate: 50B/s, for: 10s}]
expect: {downtime: < 1s, cancelled: at most 600}
