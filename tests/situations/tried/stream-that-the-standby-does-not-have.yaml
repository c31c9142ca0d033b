# The standby answers 404 for the path of the stream.
# Right: fail.
name: stream-that-the-standby-does-not-have
duration: 3s
nodes: [{name: primary}, {name: b, stub: {routes: [{get: /api/metrics/raft/events/stream, status: 404}]}}]
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 2, stream_gap: 1s}
