# Two of three events of the standby tell only of an error, for good.
# Right: inconclusive.
name: streams-of-which-two-in-three-are-errors
duration: 8s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", lull=0.2, 'event={"price": {n}}']}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", lull=0.2, recovers=3, 'event={"price": {n}}']}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 200ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s}
