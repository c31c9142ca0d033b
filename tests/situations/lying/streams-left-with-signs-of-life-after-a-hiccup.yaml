# Green sends only the signs of life that blue had too. That blue once stood still is no excuse.
# Right: inconclusive.
name: streams-left-with-signs-of-life-after-a-hiccup
warmup: 2s
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "hiccups=0.5:0.9",
     'event={"type":"a-{kind}"}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"type":"a-ping"}']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s}
