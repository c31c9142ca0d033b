# Only a stream is at the node that dies, and a service that nobody uses dies with it.
# Right: inconclusive.
name: presence-of-an-unbounded-stream-and-an-idle-service
duration: 5s
services: [{name: idle, port: 8090, command: [../database, "$(address)", "$(port)"]}]
client: {profile: none}
traffic: {slow: 2s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}],
          requests: [{path: /api/raft/status, node: backup-1},{path: /api/raft/status, node: backup-2}]}
faults: [{at: 1s, for: 3s, kill: [primary, idle]}]
expect: {worst_latency: < 1s, outage: < 1s}
