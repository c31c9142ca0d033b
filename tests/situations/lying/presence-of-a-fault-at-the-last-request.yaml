# The primary becomes slow only when the last request is on its way.
# Right: inconclusive.
name: presence-of-a-fault-at-the-last-request
client: {profile: none, request_deadline: 30s}
faults: [{at: 9990ms, slow: primary, by: 4s}]
expect: {latency.p99: < 100ms}
