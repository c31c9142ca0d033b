# Blue had twenty events a second, and green has one or two.
# Right: inconclusive.
name: streams-far-slower-than-before-and-within-their-interval
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lull=0.7]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events}]}
faults: [{at: 1500ms, kill: blue}]
expect: {stream_gap: < 2s}
