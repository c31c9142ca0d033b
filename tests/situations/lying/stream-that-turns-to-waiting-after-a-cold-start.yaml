# The first node is dead from the start, the second has prices, and the third only says that it waits.
# Right: inconclusive.
name: stream-that-turns-to-waiting-after-a-cold-start
duration: 5s
warmup: 0s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'event={"price": {n}}']}
  - {name: b, command: [../server, $(address), $(port), 'event={"price": {n}}']}
  - {name: c, command: [../server, $(address), $(port), 'event={"state": "waiting"}']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 0s, kill: a}, {at: 2s, kill: b}]
expect: {stream_gap: < 2s}
