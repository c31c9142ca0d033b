# Only a few acknowledgements are lost, which a stream without failover never feels.
# Right: inconclusive.
name: program-stream-under-a-loss-of-acknowledgements
duration: 5s
client: {exec: [../listener, 'del nodes[1:]']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 3s, loss: primary, ratio: 5%, direction: in}]
expect: {switchover: < 1s, stream_gap: < 1s}
