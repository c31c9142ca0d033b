# The client never gives the frozen node up, and detection is bounded.
# Right: inconclusive.
name: lone-stream-and-a-late-detection
duration: 8s
client: {profile: apiservice}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, pause: primary}]
expect: {detection: < 1s}
