# A stream of rare events stays at the killed node, and gets one late.
# Right: fail.
name: sparse-stream-stays-behind
client: {profile: apiservice}
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 5s}]}
duration: 20s
faults: [{at: 2s, kill: primary, for: 2s}]
expect: {switchover: 1s}
