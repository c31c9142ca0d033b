# Only packets towards the node vanish, for a time that a stream without failover may sit out.
# Right: fail.
name: lone-stream-under-a-blackhole-of-the-way-in
duration: 5s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 1s, for: 3s, blackhole: primary, direction: in}]
expect: {switchover: < 1s, stream_gap: < 1s}
