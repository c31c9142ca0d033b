# After a restart the other node only says for 2 s that it catches up.
# Right: inconclusive.
name: streams-of-status-after-a-quick-restart
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)", syncs]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, restart: blue}]
expect: {stream_switchover: < 1s}
