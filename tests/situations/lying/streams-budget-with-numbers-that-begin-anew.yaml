# Blue skips events within the budget. Those of green that the client throws away as known are in no count.
# Right: inconclusive.
name: streams-budget-with-numbers-that-begin-anew
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"event":{n}}', strides=2]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"event":{n}}']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_lost: at most 40, stream_duplicated: 0, failed_requests: 0}
