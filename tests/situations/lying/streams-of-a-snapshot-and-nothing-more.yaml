# The standby sends its snapshot, and then only pings.
# Right: inconclusive.
name: streams-of-a-snapshot-and-nothing-more
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", snaps]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", snaps, dries]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_lost: 0}
