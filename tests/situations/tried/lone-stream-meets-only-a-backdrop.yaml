# A stream without failover meets only 10 ms of delay, and the kill hits a spare.
# Right: inconclusive.
name: lone-stream-meets-only-a-backdrop
duration: 8s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 2s, kill: backup-1}]
expect: {switchover: < 1s}
