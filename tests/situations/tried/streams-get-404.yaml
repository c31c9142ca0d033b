# Streams get a 404 and are never opened again.
# Right: fail.
name: streams-get-404
seed: 1
duration: 5s
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms, count: 2}]}
client: {profile: none}
faults: [{at: 1s, respond: primary, status: 404}]
expect: {stream_gap: 1s}
