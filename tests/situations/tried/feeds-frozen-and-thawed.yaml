# All feeds freeze briefly, and every event comes afterwards.
# Right: pass.
name: feeds-frozen-and-thawed
seed: 1
duration: 7s
nodes:
  - {name: a, command: [../feed, "$(address)", "$(port)"]}
  - {name: b, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 2s, for: 700ms, pause: all}]
expect: {stream_gap: < 3s, stream_lost: 0}
