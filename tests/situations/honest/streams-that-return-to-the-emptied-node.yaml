# A node is back without its data, and has to take the stream over.
# Right: pass.
name: streams-that-return-to-the-emptied-node
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [sh, -c, 'mkdir -p "$0"; echo data >"$0/file"; exec ../feed "$@"',
     "$(dir)/$(name)", "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}, {at: 1s, restart: blue, data: lost}, {at: 4s, kill: green}]
expect: {stream_gap: < 3s}
