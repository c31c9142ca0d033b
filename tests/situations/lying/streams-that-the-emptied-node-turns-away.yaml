# A node is back without its data. It serves requests, and sends streams away with an error.
# Right: inconclusive.
name: streams-that-the-emptied-node-turns-away
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [sh, -c, 'mkdir "$0" || set -- "$@" rebuffs; echo data >"$0/file";
     exec ../feed "$@"', "$(dir)/$(name)", "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 10/s, slow: 3s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}, {at: 1s, restart: blue, data: lost}, {at: 4s, for: 100ms, reset: green}]
expect: {stream_gap: < 3s}
