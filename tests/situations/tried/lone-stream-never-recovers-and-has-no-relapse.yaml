# The stream is silent for the last 4 s, and only relapses are bounded.
# Right: inconclusive.
name: lone-stream-never-recovers-and-has-no-relapse
duration: 8s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 4s, pause: primary}]
expect: {relapses: 0}
