# All nodes freeze for 8 s in which no event is due.
# Right: inconclusive.
name: streams-frozen-between-two-events
duration: 60s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 10s}]}
faults: [{at: 30s, for: 8s, pause: all}]
expect: {stream_gap: 12s, stream_lost: 0}
