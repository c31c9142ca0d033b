# Green tells of an error seven times between two events.
# Right: inconclusive.
name: streams-of-seven-errors-in-eight
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"price":{n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"price":{n}}', recovers=8]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 1s}
