# A node is back without its data, and feeds the stream until that is sent on.
# Right: pass.
name: streams-that-the-emptied-node-feeds-for-a-while
duration: 8s
nodes:
  - {name: blue, port: 8080, command: [sh, -c, 'mkdir "$0" || set -- "$@" packs; echo data >"$0/file";
     exec ../feed "$@"', "$(dir)/$(name)", "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 10/s, slow: 3s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}, {at: 1s, restart: blue, data: lost}, {at: 4s, for: 100ms, reset: green},
  {at: 5500ms, isolate: blue}]
expect: {stream_gap: < 3s}
