# Chaos hits only spares of a stream without failover.
# Right: inconclusive.
name: lone-stream-and-chaos-of-spares
duration: 8s
client: {profile: none}
nodes: 30
chaos: {every: 3s, heal: 1s, faults: {kill: 1}}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: []
expect: {stream_gap: < 1s}
