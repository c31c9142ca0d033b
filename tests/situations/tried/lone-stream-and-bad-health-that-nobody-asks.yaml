# The node fails only health checks, which nobody makes.
# Right: inconclusive.
name: lone-stream-and-bad-health-that-nobody-asks
duration: 8s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, unhealthy: primary}]
expect: {switchover: < 1s}
