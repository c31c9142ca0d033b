# Streams move at once where a random kill meets them, and other kills meet only requests.
# Right: pass.
name: streams-under-chaos-that-often-misses-them
duration: 5m
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
chaos: {every: 9s, heal: 3s, faults: {kill: 1}}
expect: {stream_switchover: < 2s, failed_requests: 0}
