# Each freeze of all nodes silences a stream for less than 5 s, and together for longer.
# Right: inconclusive.
name: dark-phases-whose-silences-add-up
duration: 10s
nodes: 2
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 200ms}]}
faults: [{at: 1s, for: 7500ms, flap: all, how: pause, every: 4s, down: 3500ms}]
expect: {stream_lost: 0}
