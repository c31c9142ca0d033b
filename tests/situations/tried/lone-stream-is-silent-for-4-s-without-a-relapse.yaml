# The stream is silent for all 4 s of the fault, and only relapses are bounded.
# Right: inconclusive.
name: lone-stream-is-silent-for-4-s-without-a-relapse
duration: 8s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 4s, pause: primary}]
expect: {relapses: 0}
