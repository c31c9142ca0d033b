# All feeds die, and the one that returns resumes too late.
# Right: fail.
name: feed-skips-after-dark
seed: 1
duration: 7s
nodes:
  - {name: a, command: [../feed, "$(address)", "$(port)"]}
  - {name: b, command: [../feed, "$(address)", "$(port)", skips]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: all}, {at: 2s, restart: b}]
expect: {stream_lost: 0}
