# Since the fault an error comes in place of each fifth event, under its number.
# Right: inconclusive.
name: streams-of-errors-under-each-fifth-number
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", errs]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_lost: 0, stream_gap: < 2s}
