# A stream goes silent for good 300 ms before the end.
# Right: inconclusive.
name: streams-silent-for-good-just-before-the-end
duration: 6s
client: {profile: apiservice}
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 5700ms, for: 100ms, hang: primary}]
expect: {stream_gap: < 1s, latency.max: < 6s}
