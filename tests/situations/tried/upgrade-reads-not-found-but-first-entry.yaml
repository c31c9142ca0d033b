# The new version answers its health path, and says 404 to every caller of the mix but that.
# Right: inconclusive.
name: upgrade-reads-not-found-but-first-entry
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{path: /health}, {path: /items, weight: 200}]}
faults:
  - {at: 1s, upgrade: a, each: 2s, back: true,
     to: {command: [../server, "$(address)", "$(port)", status=404]}}
expect: {downtime: < 1s}
