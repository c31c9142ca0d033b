# An event comes every 2 s. The standby says hello, and the run ends before that silence is long.
# Right: inconclusive.
name: streams-of-a-slow-feed-that-is-left-with-a-greeting
duration: 6400ms
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", welcomes]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", stands]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 2s}]}
faults: [{at: 4400ms, kill: blue}]
expect: {stream_gap: < 3s}
