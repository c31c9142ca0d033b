# The new version answers every caller with 500, and is taken back; it never served anybody.
# Right: inconclusive.
name: upgrade-new-version-says-only-errors
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults:
  - {at: 1s, upgrade: a, each: 2s, back: true,
     to: {command: [../server, "$(address)", "$(port)", takes=500]}}
expect: {downtime: < 1s}
