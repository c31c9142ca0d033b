# After a reset the node repeats the events of 3 s at once, which is allowed, and goes on with new ones.
# Right: pass.
name: streams-that-repeat-a-checkpoint-at-once
duration: 9s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", replays]}
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 3500ms, for: 100ms, reset: blue}]
expect: {stream_gap: < 2500ms, stream_lost: 0, stream_duplicated: at most 70}
