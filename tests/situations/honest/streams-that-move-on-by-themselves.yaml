# Well after the failover the feed goes on from figures to words, as each node would.
# Right: pass.
name: streams-that-move-on-by-themselves
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={n}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={n}', numbers=3.5]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}
warmup: 500ms
