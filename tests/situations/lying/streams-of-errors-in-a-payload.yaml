# Each result of the subscription is an error at the standby.
# Right: inconclusive.
name: streams-of-errors-in-a-payload
duration: 4s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", 'event={"type":"next","payload":{"data":{n}}}']}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", 'event={"type":"next","payload":{"errors":[1]}}']}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s}
