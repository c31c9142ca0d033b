# No request comes while the node is dead. A stream is open, about which nothing is asked.
# Right: inconclusive.
name: presence-between-two-callers-beside-a-stream
duration: 6s
client: {profile: none}
traffic: {rate: 1/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream}]}
faults: [{at: 2200ms, for: 500ms, kill: primary}]
expect: {failed_requests: 0}
