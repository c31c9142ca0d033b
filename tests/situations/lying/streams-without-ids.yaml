# The server forgets the ids. A browser has none to send back, and loses what came while it was away.
# Right: fail.
name: streams-without-ids
duration: 4s
nodes: [{name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", nameless]}]
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, for: 300ms, kill: blue}]
expect: {stream_lost: 0, stream_gap: < 3s}
