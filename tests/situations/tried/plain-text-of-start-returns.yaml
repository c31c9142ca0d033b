# The primary answers in plain text while it starts, and the standby for good.
# Right: inconclusive.
name: plain-text-of-start-returns
seed: 1
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes, blinks=15, "interim=200:text/plain"]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes, blinks=999, "interim=200:text/plain"]}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
