# For 2 s the standby sends only the signs of life that had always come.
# Right: inconclusive.
name: streams-whose-gap-is-filled-by-what-is-commoner
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", beats]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", beats, idles]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 1s}
