# Each event of the standby has the status "error".
# Right: inconclusive.
name: streams-whose-status-is-error
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"n":{n},"status":"ok"}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"n":{n},"status":"error"}']}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}
