# Neighbours change places, before the fault as after it. The kill and the end may each part two of them.
# Right: pass.
name: streams-that-never-kept-an-order
duration: 5s
nodes: [{name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", shuffles]}]
client: {profile: none}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, for: 300ms, kill: blue}]
expect: {stream_gap: < 3s, stream_lost: 2, stream_duplicated: 1}
