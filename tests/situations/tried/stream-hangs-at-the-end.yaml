# The node of a stream hangs just before the end, and only lost events are bounded.
# Right: inconclusive.
name: stream-hangs-at-the-end
duration: 6s
nodes: [{name: primary}, {name: backup}]
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 5500ms, hang: primary}]
expect: {stream_lost: 0}
