# The standby holds its stream up for longer than the bound. That the primary stood still before is no excuse.
# Right: inconclusive.
name: streams-held-up-after-a-hiccup
warmup: 2s
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "hiccups=0.5:0.8"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "hiccups=0.1:0.7"]}
traffic: {rate: 0/s, slow: 2s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {switchover: < 300ms}
