# A node is back without its data, and the only caller stays with the other one.
# Right: inconclusive.
name: streams-that-never-meet-the-emptied-node
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [sh, -c, 'mkdir -p "$0"; echo data >"$0/file"; exec ../feed "$@"',
     "$(dir)/$(name)", "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}, {at: 1s, restart: blue, data: lost}]
expect: {stream_gap: < 3s}
