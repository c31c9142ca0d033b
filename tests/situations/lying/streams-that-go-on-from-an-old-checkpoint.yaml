# After a reset the node goes back 3 s, and for so long the caller hears only what it knows.
# Right: inconclusive.
name: streams-that-go-on-from-an-old-checkpoint
duration: 9s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", rewinds]}
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 3500ms, for: 100ms, reset: blue}]
expect: {stream_gap: < 2500ms, stream_lost: 0, stream_duplicated: at most 70}
