# The primary answers in plain text while it starts, and the standby is sound.
# Right: pass.
name: plain-text-only-at-start
seed: 1
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes, blinks=15, "interim=200:text/plain"]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes]}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
