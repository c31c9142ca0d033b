# A stream is silent for nine tenths of a minute, but never for five seconds.
# Right: inconclusive.
name: streams-that-are-mostly-silent-in-a-flap
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
client: {profile: none}
duration: 60s
faults: [{at: 2s, for: 55s, flap: primary, every: 5s, down: 4500ms, how: pause}]
expect: {stream_lost: 0}
