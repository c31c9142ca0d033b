# Each event of blue has a type of its own. green says only that it is a standby.
# Right: inconclusive.
name: streams-of-many-types-and-then-of-excuses
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     "named=price-{n}", 'event={"symbol": "A", "eur": 5, "at": {n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     event=standby]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}
