# An event comes every 2 s. The standby says hello, and 3.5 s pass between two events.
# Right: inconclusive.
name: streams-of-a-slow-feed-whose-gap-a-greeting-splits
duration: 9s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", welcomes]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", welcomes, dawdles]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 2s}]}
faults: [{at: 4500ms, kill: blue}]
expect: {stream_gap: < 3s}
