# The standby skips events, whose numbers stand behind 80 kB.
# Right: inconclusive.
name: streams-that-skip-long-events
duration: 2s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", 'event={"pad":"{long}","event":{n}}']}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", 'event={"pad":"{long}","event":{n}}', first=500]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s}
