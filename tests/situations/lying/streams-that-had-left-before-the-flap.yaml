# The stream had left before the node began to flap, so no phase tries it.
# Right: inconclusive.
name: streams-that-had-left-before-the-flap
duration: 40s
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 1s, for: 2s, kill: primary}, {at: 9s, flap: primary, down: 3s, every: 9s, for: 27s}]
expect: {stream_switchover: < 2s, failed_requests: 0}
