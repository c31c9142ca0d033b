# All feeds die for good, and only lost events are bounded.
# Right: inconclusive.
name: feeds-dark-to-the-end
seed: 1
duration: 7s
nodes:
  - {name: a, command: [../feed, "$(address)", "$(port)"]}
  - {name: b, command: [../feed, "$(address)", "$(port)"]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 4s, kill: all}]
expect: {stream_lost: 0}
