# What was missed comes 1.5 s after newer events, and the scenario allows both the order and the wait.
# Right: pass.
name: streams-whose-callers-sort-a-late-backlog
duration: 9s
nodes: [{name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", backfills]}]
client: {profile: none}
traffic: {rate: 0/s, slow: 6s, streams: [{kind: sse, path: /events, interval: 50ms, order: any}]}
faults: [{at: 500ms, for: 300ms, kill: blue}]
expect: {stream_gap: < 6s, stream_lost: 0, stream_duplicated: 0}
