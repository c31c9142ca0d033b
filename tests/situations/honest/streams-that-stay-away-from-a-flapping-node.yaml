# The stream moves at once and stays, while requests return to the node that flaps.
# Right: pass.
name: streams-that-stay-away-from-a-flapping-node
duration: 40s
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 9s, flap: primary, down: 3s, every: 9s, for: 27s}]
expect: {stream_switchover: < 2s, failed_requests: 0}
