# The new version says 200 without what callers need, and is taken back; it never served anybody.
# Right: inconclusive.
name: upgrade-new-version-lacks-what-right-asks
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}, right: taken}]}
faults:
  - {at: 1s, upgrade: a, each: 2s, back: true,
     to: {command: [../server, "$(address)", "$(port)", says=sorry]}}
expect: {downtime: < 1s}
