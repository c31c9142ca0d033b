# For 3 s errors take the numbers of all events, which never come.
# Right: inconclusive.
name: streams-of-errors-under-all-numbers-for-a-while
duration: 5500ms
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", ails]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_lost: 0}
