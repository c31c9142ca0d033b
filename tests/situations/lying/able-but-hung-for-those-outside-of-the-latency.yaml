# Callers wait for 10 s and give up, and so are in no latency.
# Right: inconclusive.
name: able-but-hung-for-those-outside-of-the-latency
duration: 20s
client: {profile: none, request_deadline: 30s}
traffic: {cancel: {ratio: 100%, after: 10s}}
faults: [{at: 2s, for: 1s, hang: primary}]
expect: {latency.max: < 100ms, cancelled: 150}
