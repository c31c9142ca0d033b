# A node is upgraded and at once taken back by a second upgrade; only the old version serves.
# Right: inconclusive.
name: upgrade-then-restart-old-serves
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 1500ms,
     to: {command: [../server, "$(address)", "$(port)", buffers=yes]}}
  - {at: 1500ms, upgrade: a, each: 1500ms,
     to: {command: [../server, "$(address)", "$(port)"]}}
expect: {failed_requests: 0}
