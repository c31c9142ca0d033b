# green calls its events by another name, to which nobody listens.
# Right: inconclusive.
name: streams-renamed-with-all-their-members
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     named=price, 'event={"symbol": "A", "eur": 5, "at": {n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     named=quote, 'event={"symbol": "A", "eur": 5, "at": {n}}']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}
