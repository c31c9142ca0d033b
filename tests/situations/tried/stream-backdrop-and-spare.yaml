# A stream that cannot move meets only a slight delay, and the kill hits a spare.
# Right: inconclusive.
name: stream-backdrop-and-spare
duration: 6s
nodes: [{name: primary}, {name: backup}]
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 2s, kill: backup}]
expect: {switchover: < 1s}
