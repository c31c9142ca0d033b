# A stream is silent for seconds while packets to its node vanish, since nothing that it sends is acknowledged.
# Right: fail.
name: simulated-stream-needs-no-acknowledgements
duration: 7s
client: {profile: none}
traffic: {rate: 10/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 1s, for: 2s, blackhole: primary, direction: in}]
expect: {stream_gap: < 500ms, failed_requests: 0}
