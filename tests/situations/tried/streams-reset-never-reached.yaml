# A reset waits for more bytes than the streams ever get.
# Right: inconclusive.
name: streams-reset-never-reached
seed: 1
duration: 5s
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms, count: 2}]}
client: {profile: none}
faults: [{at: 1s, reset: primary, after_bytes: 64KiB}]
expect: {stream_gap: 1s}
