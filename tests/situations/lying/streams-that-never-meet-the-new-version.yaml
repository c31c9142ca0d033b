# The new version sends only pings, and the only caller stays with the old one.
# Right: inconclusive.
name: streams-that-never-meet-the-new-version
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, upgrade: blue, to: {command: [../feed, "$(address)", "$(port)", dries]}, each: 2s}]
expect: {stream_gap: < 2s}
