# Callers give up before they count as slow, at a slow node that is never left.
# Right: fail.
name: able-but-slow-for-impatient-callers
duration: 16s
traffic: {rate: 50/s, cancel: {ratio: 100%, after: 400ms}}
client: {health_check: none}
faults: [{at: 2s, slow: primary, by: 2s, for: 10s}]
expect: {switchover: < 1s, cancelled: at most 600}
