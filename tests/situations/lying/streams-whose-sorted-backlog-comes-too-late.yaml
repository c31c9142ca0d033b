# Callers sort their events, but wait for the missed ones for longer than a silence may last.
# Right: inconclusive.
name: streams-whose-sorted-backlog-comes-too-late
duration: 5s
nodes: [{name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", backfills]}]
client: {profile: none}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms, order: any}]}
faults: [{at: 500ms, for: 300ms, kill: blue}]
expect: {stream_gap: < 1s, stream_lost: 0, stream_duplicated: 0}
