# Each fifth message of blue was a sign of life that no list knows. Green sends nothing else.
# Right: inconclusive.
name: streams-left-with-signs-of-life-that-they-had-before
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"type":"a-{kind}"}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"type":"a-ping"}']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1500ms, kill: blue}]
expect: {stream_gap: < 2s}
