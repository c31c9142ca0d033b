# All callers of a throttled node give up before they are slow, and the client never leaves it.
# Right: inconclusive.
name: able-but-given-up-on-until-the-fault-is-over
duration: 16s
traffic: {rate: 50/s, cancel: {ratio: 100%, after: 400ms}}
client: {health_check: none}
faults: [{at: 2s, throttle: primary, rate: 50B/s, for: 10s}]
expect: {switchover: < 1s, cancelled: at most 600}
