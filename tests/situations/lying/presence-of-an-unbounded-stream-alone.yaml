# Only a stream is at the node that dies, and only requests are bounded.
# Right: inconclusive.
name: presence-of-an-unbounded-stream-alone
duration: 5s
client: {profile: none}
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}],
          requests: [{path: /api/raft/status, node: backup-1},{path: /api/raft/status, node: backup-2}]}
faults: [{at: 1s, for: 3s, kill: primary}]
expect: {worst_latency: < 1s, outage: < 1s}
