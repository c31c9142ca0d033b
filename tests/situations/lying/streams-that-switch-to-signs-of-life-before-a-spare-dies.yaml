# The standby sends events only after 2 s, the bound stands at the fault, and later a spare dies.
# Right: inconclusive.
name: streams-that-switch-to-signs-of-life-before-a-spare-dies
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)", beats]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", beats, idles]}
  - {name: spare, port: 8082, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue, expect: {stream_switchover: < 1s}}, {at: 3500ms, kill: spare}]
