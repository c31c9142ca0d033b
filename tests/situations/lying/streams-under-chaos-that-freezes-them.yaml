# Some random faults miss the stream, and others keep it silent for too long.
# Right: fail.
name: streams-under-chaos-that-freezes-them
duration: 3m
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
chaos: {every: 9s, heal: 3s, faults: {pause: 1}}
expect: {stream_switchover: < 500ms, failed_requests: 0}
