# A browser's stream is set back by what it had missed, which comes 1.5 s after newer events.
# Right: inconclusive.
name: streams-whose-backlog-comes-after-new-events
duration: 5s
nodes: [{name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", backfills]}]
client: {profile: none}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, for: 300ms, kill: blue}]
expect: {stream_gap: < 3s, stream_lost: 0, stream_duplicated: 0}
